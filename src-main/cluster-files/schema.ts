import { permissionKinds } from '@shared/contract/access';
import { formatOptions, importFormats } from '@shared/contract/key-formats';
import { clusterName, clusterTuning, createCluster, MAX_FLAGS } from '@shared/contract/local';
import { clusterSecurity } from '@shared/contract/local-security';
import * as v from 'valibot';

/*
 * The fields of a cluster file. The parser gives every scalar as the text that was written, so `1.10` and `007` keep their
 * spelling. Only the fields that are numbers or switches convert it.
 */

type Schema = v.GenericSchema;

function converted<S extends Schema>(convert: (input: unknown) => unknown, schema: S) {
  return v.pipe(v.unknown(), v.transform(convert), schema);
}

const whole = <S extends Schema>(schema: S) =>
  converted(
    (input) => (typeof input === 'string' && /^-?\d{1,15}$/.test(input) ? Number(input) : input),
    schema,
  );

const truth = converted(
  (input) => (typeof input === 'string' && /^(true|false)$/i.test(input) ? /^t/i.test(input) : input),
  v.boolean(),
);

/** A name with nothing below it has no fields. */
const fields = <E extends v.ObjectEntries>(entries: E) =>
  converted((input) => (Array.isArray(input) ? null : input || {}), v.strictObject(entries));

const list = <S extends Schema>(item: S) => converted((input) => input || [], v.array(item));

/** A Map, because `v.record` drops names such as `constructor`. */
const named = <S extends Schema>(value: S) =>
  converted(
    (input) => (isFields(input) || !input ? new Map(Object.entries(input || {})) : input),
    v.map(v.string(), value),
  );

function isFields(input: unknown): input is object {
  return typeof input === 'object' && input !== null && !Array.isArray(input);
}

/** As a union, but reports the problems of the form that the user meant. JSON Schema asks without an input. */
function oneOf<const S extends readonly Schema[]>(forms: S, choose: (input: unknown) => S[number]) {
  return v.lazy((input) => (input === undefined ? v.union(forms) : choose(input)));
}

const text = v.string();
const filled = v.pipe(text, v.minLength(1));

const { heartbeatMs, electionMs, quotaBytes, snapshotCount, autoCompaction, extraFlags } =
  clusterTuning.entries;
const tuning = fields({
  heartbeatMs: v.optional(whole(heartbeatMs)),
  electionMs: v.optional(whole(electionMs)),
  quotaBytes: v.optional(whole(quotaBytes)),
  snapshotCount: v.optional(whole(snapshotCount.wrapped)),
  autoCompaction: v.optional(fields(autoCompaction.wrapped.entries)),
  extraFlags: v.optional(v.pipe(list(extraFlags.item), v.maxLength(MAX_FLAGS))),
});

const values = named(text);
const ownKeys = fields({ values });
const escapedKeys = fields({ escaped: values });
const importedKeys = fields({
  file: filled,
  prefix: v.optional(text),
  format: v.optional(v.picklist(importFormats)),
  ...formatOptions.entries,
  depth: v.optional(whole(formatOptions.entries.depth.wrapped)),
  split: v.optional(truth),
});
const keyList = v.array(
  oneOf([filled, ownKeys, escapedKeys, importedKeys], (input) => {
    if (!isFields(input)) return filled;
    if ('values' in input) return ownKeys;
    return 'escaped' in input ? escapedKeys : importedKeys;
  }),
);

const fromEnv = fields({ env: filled });
const user = fields({
  password: v.optional(oneOf([filled, fromEnv], (input) => (isFields(input) ? fromEnv : filled))),
  roles: v.optional(list(filled)),
});

const permission = fields({
  access: v.picklist(permissionKinds),
  key: v.optional(filled),
  prefix: v.optional(text),
  from: v.optional(filled),
  to: v.optional(filled),
});
export type WrittenPermission = v.InferOutput<typeof permission>;

export const clusterFileSchema = fields({
  $schema: v.optional(text),
  name: v.optional(clusterName),
  nodes: v.optional(whole(createCluster.entries.size)),
  etcd: v.optional(text),
  security: v.optional(clusterSecurity),
  auth: v.optional(truth),
  tuning: v.optional(tuning),
  keys: v.optional(
    oneOf([values, keyList, filled], (input) => {
      if (Array.isArray(input)) return keyList;
      return input && typeof input === 'string' ? filled : values;
    }),
  ),
  users: v.optional(named(user)),
  roles: v.optional(named(list(permission))),
});
export type WrittenFile = v.InferOutput<typeof clusterFileSchema>;
