import { votersOf } from '@shared/contract/members';
import type { HashComparison } from '@shared/contract/storage';
import { defragmentOrder } from '@shared/etcd/space';
import { Failure, isFailure } from '../base/failure';
import type { HashKVResponse } from '../etcd/gen/maintenance_pb';
import type { JobReport } from '../jobs/running-job';
import { hashCommand, hashOf } from '../members/alarm-steps';
import { appliedUpTo, committedIndex } from './catch-up';
import { answeringIn, askUnless, isCorrupt, obstacleIn } from './readiness';
import type { Target } from './target';

/** A member that needs longer than this is left out: it would have another hash, although it is healthy. Milliseconds. */
const CATCH_UP_MS = 3000;
/** Asks a member for its own latest revision. */
const LATEST = 0n;

type Report = JobReport<'compareHashes'>;

/**
 * Compares the voters' keys and history at the leader's revision. Each member reads its whole database for that, so they take
 * turns. Needs root. Fails with HASHES_NOT_COMPARABLE when compactions keep getting in between.
 */
export async function compareHashes(target: Target, report: Report): Promise<HashComparison> {
  // At the very revision of a compaction, etcd refuses or answers from a cache. Only its latest revision can be hashed then.
  for (const at of ['named', 'latest', 'named'] as const) {
    try {
      const comparison = await round(target, at, report);
      if (comparison) return comparison;
    } catch (error) {
      if (!isFailure(error) || error.code !== 'REVISION_COMPACTED') throw error;
    }
  }
  throw new Failure('HASHES_NOT_COMPARABLE', {});
}

/** null when the hashes cover different revisions. */
async function round(target: Target, at: 'named' | 'latest', report: Report): Promise<HashComparison | null> {
  const { signal, step, progress } = report;
  const state = await askUnless(target.members, obstacleIn);
  const voters = defragmentOrder(answeringIn(state));
  const revision = BigInt(voters.at(-1)?.revision ?? 0);
  const index = committedIndex(voters);
  // The alarm stops all writes, so any difference is one of the data, even in the last revision.
  const isFrozen = isCorrupt(state);
  const asked = isFrozen || at === 'latest' ? LATEST : revision;

  const answers: { name: string; version: string; answer: HashKVResponse }[] = [];
  for (const [done, { name, endpoint, version }] of voters.entries()) {
    step('hashing', { member: name });
    progress({ done, total: voters.length, unit: 'steps' });
    if (await appliedUpTo(target.client, { endpoint, index, limitMs: CATCH_UP_MS }, signal))
      answers.push({ name, version, answer: await hashAt(target, endpoint, asked, signal) });
  }
  progress(null);

  const isSameStart = new Set(answers.map(({ answer }) => answer.compactRevision)).size === 1;
  const isSameEnd = asked !== LATEST || answers.every(({ answer }) => answer.header?.revision === revision);
  if (answers.length === 0 || !(isFrozen || (isSameStart && isSameEnd))) return null;
  return {
    revision: String(revision),
    voters: votersOf(state)?.length ?? voters.length,
    hashes: answers
      .map(({ name, answer }) => ({ name, hash: answer.hash }))
      .sort((a, b) => a.name.localeCompare(b.name)),
    isMixed: new Set(answers.map(({ version }) => version)).size > 1,
  };
}

/** A member that has applied the log and still lacks the revision has lost writes. It hashes what it has. */
async function hashAt(
  target: Target,
  endpoint: string,
  revision: bigint,
  signal: AbortSignal,
): Promise<HashKVResponse> {
  try {
    return await target.recorded(hashCommand(endpoint, revision), () =>
      hashOf(target.client, endpoint, revision, { signal }),
    );
  } catch (error) {
    if (revision === LATEST || !isFailure(error) || error.code !== 'REVISION_FUTURE') throw error;
    return hashAt(target, endpoint, LATEST, signal);
  }
}
