import * as v from 'valibot';
import { count, decimal } from './base/numbers';
import { at, pid } from './nodes';

/** A key or a range of keys. `key` and `end` are in the escaped notation, and cut if they are long. */
const keys = v.object({
  kind: v.picklist(['key', 'prefix', 'from', 'between', 'all']),
  key: v.string(),
  end: v.string(),
});

export type FindingKeys = v.InferOutput<typeof keys>;

const evidence = v.variant('kind', [
  /** `lostAt`: when it first lost that member. `strandedAt`: the same for a loss after which it had time to move to another. */
  v.object({
    kind: v.literal('one-member'),
    member: v.string(),
    members: count,
    since: at,
    lostAt: v.nullable(at),
    strandedAt: v.nullable(at),
  }),
  /** `revision`: the last one that the watch is known to have reached. */
  v.object({
    kind: v.literal('watch-lost'),
    keys,
    member: v.string(),
    cause: v.picklist(['lost', 'server', 'compaction']),
    lostAt: at,
    revision: decimal,
  }),
  v.object({
    kind: v.literal('missed-revisions'),
    keys,
    lostAt: at,
    /** The last revision that the old watch reached, and the first that the new one gets. */
    revision: decimal,
    resumedAt: decimal,
    isFromNow: v.boolean(),
    /** The changes of its keys in between. `isPartial`: there may be more. null: etcd's history no longer tells. */
    missed: v.nullable(v.object({ first: decimal, last: decimal, changes: count, isPartial: v.boolean() })),
  }),
  /** `ttl` is in seconds. `isAfterFailure`: it stopped when its connection broke, or the cluster lost its leader. */
  v.object({
    kind: v.literal('lease-not-renewed'),
    lease: v.string(),
    ttl: count,
    lastRenewedAt: at,
    isAfterFailure: v.boolean(),
  }),
  v.object({ kind: v.literal('polling'), keys, reads: count, forMs: v.number() }),
]);
export type FindingEvidence = v.InferOutput<typeof evidence>;

/** What a process does wrong. It has at most one finding of each kind: `others` counts its further cases. */
export const clientFinding = v.object({
  id: v.string(),
  process: v.object({ pid, name: v.string() }),
  evidence,
  others: count,
  foundAt: at,
  /** When it ceased to hold. The findings of a process that has ended stay as they were. */
  resolvedAt: v.nullable(at),
});
export type ClientFinding = v.InferOutput<typeof clientFinding>;

/** Whether the evidence shows that a failure harmed the program. Anything else is advice. */
export function showsHarm(seen: FindingEvidence): boolean {
  if (seen.kind === 'missed-revisions') return seen.missed !== null;
  return seen.kind === 'lease-not-renewed' ? seen.isAfterFailure : seen.kind === 'watch-lost';
}

/** Whether a program with this finding has not survived a drill. */
export function failsDrill(finding: ClientFinding): boolean {
  return finding.resolvedAt === null && showsHarm(finding.evidence);
}
