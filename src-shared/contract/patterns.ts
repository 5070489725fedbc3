import * as v from 'valibot';
import { fromText } from '../bytes';
import { bytesOf } from '../escaped-text';
import { live, procedure, writing } from './base/procedures';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { clientAction, clientRole, pattern, playgrounds } from './playground';

/** Keys and values travel as the escaped text of `toText`, which loses nothing. */
const escaped = v.pipe(
  v.string(),
  v.check((text) => fromText(text).ok),
);
const revision = v.pipe(v.string(), v.regex(/^\d{1,18}$/));
const hexId = v.pipe(v.string(), v.regex(/^[0-9a-f]{1,16}$/));
/** Milliseconds since 1970. */
const time = v.number();

/** The longest prefix, in characters. */
export const MAX_PREFIX_LENGTH = 1000;
const prefix = v.pipe(escaped, v.minLength(1), v.maxLength(MAX_PREFIX_LENGTH));

/** Where a cluster uses a pattern. */
export const site = v.object({ pattern, prefix });
export type Site = v.InferOutput<typeof site>;

/** Patroni and Kubernetes elect with one key, and have no queue. */
export function isSingleKey(of: Site): boolean {
  return of.pattern === 'election' && !of.prefix.endsWith('/');
}

const found = v.object({
  ...site.entries,
  convention: v.picklist(['concurrency', 'grpc', 'go-zero', 'kratos', 'patroni', 'kubernetes', 'name']),
});
export type FoundSite = v.InferOutput<typeof found>;

/** What a key means by the convention that it follows. */
const meaning = v.object({
  service: v.string(),
  /** The address of an instance, or the name of a holder or a waiter. */
  who: v.string(),
  metadata: v.string(),
  /** The term of a Kubernetes Lease, which has no lease in etcd. It goes by its holder's clock until a renewal is seen. */
  term: v.nullable(v.object({ acquiredAt: v.nullable(time), endsAt: time, ttl: v.number() })),
});
export type Meaning = v.InferOutput<typeof meaning>;

const entry = v.object({
  /** Its key after the prefix. */
  name: v.string(),
  /** Only a configuration has its values here; the other patterns have their meaning. */
  value: v.string(),
  /** `value` with its secrets masked; absent when it has none. */
  masked: v.optional(v.string()),
  ...meaning.entries,
  createRevision: v.string(),
  modRevision: v.string(),
  lease: v.nullable(v.string()),
  /** When Quorate saw it appear; etcd keeps no times. null when it was there before. */
  since: v.nullable(time),
});
export type SiteEntry = v.InferOutput<typeof entry>;

/** What one revision changed. `before` and `after` are values in a configuration, else `who`; null for no key. */
const change = v.object({
  revision: v.string(),
  /** When Quorate saw it; null when it found the difference afterwards. */
  at: v.nullable(time),
  /** Whether it sums up the changes of unknown revisions up to `revision`. */
  isSum: v.optional(v.boolean()),
  keys: v.array(
    v.object({
      name: v.string(),
      service: v.string(),
      before: v.nullable(v.string()),
      after: v.nullable(v.string()),
      /** As `masked` of an entry. */
      maskedBefore: v.optional(v.string()),
      maskedAfter: v.optional(v.string()),
      /** The key's lease before the change, or null for none; absent when the lease did not change. */
      lease: v.nullish(v.string()),
    }),
  ),
});
export type SiteChange = v.InferOutput<typeof change>;

const siteState = v.object({
  /** `stale`: the entries are the last that were known. */
  status: v.picklist(['loading', 'live', 'stale']),
  failure: v.nullable(failureValue),
  clusterId: v.string(),
  /** When the keys were last listed, or caught up after an outage. A change without a time is older than this. */
  listedAt: time,
  /** In an election or a lock by create revision, so the holder is first; else by name. */
  entries: v.array(entry),
  /** When Quorate saw the holder take over; null when that was before. */
  heldSince: v.nullable(time),
  /** The latest changes, the newest first. */
  history: v.array(change),
  /** Whether the change from before the first listing is still being read. */
  isRecalling: v.boolean(),
});
export type SiteState = v.InferOutput<typeof siteState>;

/**
 * `value` null deletes the key. `modRevision` is the one that the user saw; 0 for no key. Without `lease`, a key keeps
 * its own. A lease that has ended counts as null, meaning no lease.
 */
export const edit = v.object({
  name: escaped,
  value: v.nullable(escaped),
  modRevision: revision,
  lease: v.nullish(hexId),
  /** The value that the user saw. After a restore, the same mod revision can stand for another one. */
  read: v.nullish(escaped),
});
export type Edit = v.InferOutput<typeof edit>;

/** JSON Schema's keywords that have words of their own. `forbidden` is the schema `false`. */
export const schemaRules = [
  'type',
  'enum',
  'const',
  'required',
  'minimum',
  'maximum',
  'exclusiveMinimum',
  'exclusiveMaximum',
  'multipleOf',
  'minLength',
  'maxLength',
  'pattern',
  'format',
  'minItems',
  'maxItems',
  'uniqueItems',
  'forbidden',
  'other',
] as const;

const problem = v.object({
  /** The setting; '' for the configuration as a whole. */
  name: v.string(),
  /** The path of what is wrong or missing, such as `db.port`. */
  field: v.string(),
  rule: v.picklist(schemaRules),
  /** The rule's value in the schema. A list has `, ` between its items. */
  limit: v.string(),
});
export type Problem = v.InferOutput<typeof problem>;

const changeResult = v.variant('kind', [
  /** `change` is its ID in the journal, for undo. */
  v.object({ kind: v.literal('saved'), revision: v.string(), change: v.exactOptional(v.string()) }),
  /** A key has changed since the user saw it. */
  v.object({ kind: v.literal('conflict') }),
  v.object({ kind: v.literal('invalid'), problems: v.array(problem) }),
]);
export type ChangeResult = v.InferOutput<typeof changeResult>;

const connection = { connection: connectionRef };
const ofPlayground = { ...connection, pattern };

const configChange = v.object({
  ...connection,
  prefix,
  clusterId: hexId,
  edits: v.pipe(v.array(edit), v.minLength(1), v.maxLength(2000)),
  /** Checks the edits, but writes them only as a canary for these apps of a playground. */
  canary: v.optional(v.array(v.string())),
});
export type ConfigChange = v.InferOutput<typeof configChange>;

/** The most leases in one call of `timeLeft`. */
export const MAX_ASKED = 50;

export const patterns = {
  /**
   * Looks for known conventions. Lists the names of the first million keys that the user may read, and reads one key of each
   * prefix that looks like one. `isWhole` is false when it left some out, or the user may not read all keys.
   */
  find: procedure
    .input(v.object(connection))
    .output(v.object({ sites: v.array(found), isWhole: v.boolean() })),
  /** Costs one listing and one watch, which all windows share. */
  watch: live(v.object({ ...connection, site }), siteState),
  /** Asks the leader for each lease, in whole seconds. */
  timeLeft: procedure
    .input(v.object({ ...connection, leases: v.pipe(v.array(hexId), v.maxLength(MAX_ASKED)) }))
    .output(
      v.array(v.union([v.object({ left: v.number(), ttl: v.number() }), v.picklist(['ended', 'unknown'])])),
    ),
  /** Writes all edits in one transaction, or none. SCHEMA_UNUSABLE, SCHEMA_TOO_COMPLEX, PREFIX_TOO_LARGE, and as a put fails. */
  change: writing(configChange, (input) => ({
    action: 'edit',
    to: input.connection,
    subject: input.prefix,
    keys: input.edits.map(({ name, value }) => ({
      key: bytesOf(input.prefix + name),
      value: value === null ? null : bytesOf(value),
    })),
  })).output(changeResult),

  playgrounds: live(v.object(connection), playgrounds),
  /** Does nothing while that playground runs. Fails as granting a lease and writing a key do. */
  start: writing(v.object(ofPlayground), (input) => ({ action: 'playground', to: input.connection })).output(
    v.void(),
  ),
  /** Ends its clients. Returns whether its keys are gone; else etcd deletes them when their leases end. */
  stop: procedure.input(v.object(ofPlayground)).output(v.boolean()),
  /** TOO_MANY_CLIENTS. */
  add: procedure.input(v.object({ ...ofPlayground, role: clientRole })).output(v.void()),
  /** `client` null means the holder, or the first that runs where nobody holds anything. NO_CLIENT. */
  act: procedure
    .input(v.object({ ...ofPlayground, client: v.nullable(v.string()), action: clientAction }))
    .output(v.void()),
  /** Brings back every client that is away, and waits a few seconds at most until all take part. */
  restore: procedure.input(v.object(ofPlayground)).output(v.void()),
  /** Sets whether the resource checks fencing tokens. */
  fence: procedure.input(v.object({ ...ofPlayground, checksTokens: v.boolean() })).output(v.void()),
};
