import { defaultTuning } from '@shared/contract/local';
import { expect, it } from 'vitest';
import { learnersHad, refuseFewerLearners } from './learners';

const limited = (version: string, limit?: number) => ({
  etcd: { path: 'etcd', executable: 'etcd', version },
  tuning: { ...defaultTuning, extraFlags: limit === undefined ? [] : [`--max-learners=${limit}`] },
});

it('remembers the most learners at a time, and counts a node that joins', () => {
  const record = limited('3.6.14', 2);
  expect(learnersHad(record, [{}, { isLearner: true, isRemoved: true }])).toBeUndefined();
  expect(learnersHad(record, [{ isLearner: true }, { joins: 'voter' }, { joins: 'voter' }])).toBe(2);
  expect(learnersHad({ ...record, learnersHad: 2 }, [{}])).toBe(2);
});

it('needs the flag again on the way back from a version that does not have it', () => {
  const [before, older] = [limited('3.6.14', 2), limited('3.5.30')];
  expect(() => refuseFewerLearners({ ...before, learnersHad: 2 }, older)).not.toThrow();
  expect(() => refuseFewerLearners({ ...older, learnersHad: 2 }, before)).not.toThrow();
  expect(() => refuseFewerLearners({ ...older, learnersHad: 2 }, limited('3.6.14'))).toThrow(
    'LEARNER_LIMIT_TOO_LOW',
  );
});
