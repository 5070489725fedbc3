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

const about = <S extends Schema>(description: string, schema: S) =>
  v.optional(v.pipe(schema, v.description(description)));

const text = v.string();
const filled = v.pipe(text, v.minLength(1));

const { heartbeatMs, electionMs, quotaBytes, snapshotCount, autoCompaction, extraFlags } =
  clusterTuning.entries;
const tuning = fields({
  heartbeatMs: about('The time between heartbeats, in milliseconds. Default: 100.', whole(heartbeatMs)),
  electionMs: about('The election timeout, at least five heartbeats. Default: 1000.', whole(electionMs)),
  quotaBytes: about('The size limit of the database. Default: 2 GiB.', whole(quotaBytes)),
  snapshotCount: about('Transactions between Raft snapshots.', whole(snapshotCount.wrapped)),
  autoCompaction: about('Compacts by age or by revisions.', fields(autoCompaction.wrapped.entries)),
  extraFlags: about(
    'Other flags of etcd, each as --name=value.',
    v.pipe(list(extraFlags.item), v.maxLength(MAX_FLAGS)),
  ),
});

const values = named(text);
const ownKeys = fields({ values });
const escapedKeys = fields({ escaped: values });
const importedKeys = fields({
  file: filled,
  prefix: about('Is put before each key of the file.', text),
  format: about('Default: recognised from the name and the content.', v.picklist(importFormats)),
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
  password: about(
    'The password, or { env: NAME } to take it from an environment variable.',
    oneOf([filled, fromEnv], (input) => (isFields(input) ? fromEnv : filled)),
  ),
  roles: about('The roles of the user.', list(filled)),
});

const permission = fields({
  access: v.picklist(permissionKinds),
  key: about('One key.', filled),
  prefix: about('All keys that begin with this. An empty prefix means all keys.', text),
  from: about('The first key of a range.', filled),
  to: about('The first key after the range. Default: the range has no end.', filled),
});
export type WrittenPermission = v.InferOutput<typeof permission>;

export const clusterFileSchema = fields({
  $schema: about('The JSON Schema, for editors.', text),
  name: about('The name of the cluster. Default: the name of the folder.', clusterName),
  nodes: about('How many nodes. Default: 3.', whole(createCluster.entries.size)),
  etcd: about('The version of etcd, such as 3.6 or 3.6.5. Default: the one that Quorate prefers.', text),
  security: about('What protects the client ports. Default: none.', clusterSecurity),
  auth: about('Whether authentication is on. Default: on if there are users.', truth),
  tuning: about('Settings of etcd.', tuning),
  keys: about(
    'A map of key to value, or a list of files to import and of such maps.',
    oneOf([values, keyList], (input) => (Array.isArray(input) ? keyList : values)),
  ),
  users: about('The users, by name.', named(user)),
  roles: about('The permissions of each role.', named(list(permission))),
});
export type WrittenFile = v.InferOutput<typeof clusterFileSchema>;
