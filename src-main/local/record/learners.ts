import type { ClusterTuning } from '@shared/contract/local';
import { compareMinors } from '@shared/etcd/versions';
import { Failure } from '../../base/failure';
import type { ClusterRecord, NodeRecord } from './record';

type Limited = Pick<ClusterRecord, 'etcd' | 'tuning'>;

/** How many learners etcd allows at a time: one, unless a flag says otherwise. The last flag counts. */
export function maxLearners({ extraFlags }: ClusterTuning): number {
  const given = extraFlags.flatMap(
    (flag) => /^--?(?:experimental-)?max-learners=(\d+)$/.exec(flag)?.[1] ?? [],
  );
  return Number(given.at(-1) ?? 1);
}

/** The record's `learnersHad`, given these nodes. One that is joining is a learner for a moment. */
export function learnersHad(
  { learnersHad: before = 0, tuning }: Pick<ClusterRecord, 'learnersHad' | 'tuning'>,
  nodes: readonly Pick<NodeRecord, 'isLearner' | 'isRemoved' | 'joins'>[],
): number | undefined {
  const learners = nodes.filter(
    ({ isLearner, isRemoved, joins }) => !isRemoved && (isLearner === true || joins !== undefined),
  );
  return Math.max(before, Math.min(learners.length, maxLearners(tuning))) || undefined;
}

/**
 * Throws LEARNER_LIMIT_TOO_LOW when a change lowers the limit below the most learners that the cluster has had. At each start, etcd 3.6
 * checks its Raft log against the limit, and panics. Earlier versions have no such check.
 */
export function refuseFewerLearners(
  record: Limited & Pick<ClusterRecord, 'learnersHad'>,
  next: Limited,
): void {
  const limitOf = ({ etcd, tuning }: Limited) =>
    compareMinors(etcd.version, '3.6') < 0 ? Infinity : maxLearners(tuning);
  const { learnersHad: learners = 0 } = record;
  if (limitOf(next) < Math.min(learners, limitOf(record)))
    throw new Failure('LEARNER_LIMIT_TOO_LOW', { learners });
}

/** Throws LEARNER_LIMIT_TOO_LOW when no node could join, because each one does so as a learner. */
export function refuseWithoutLearners({ tuning }: Limited): void {
  if (maxLearners(tuning) === 0) throw new Failure('LEARNER_LIMIT_TOO_LOW', { learners: 1 });
}
