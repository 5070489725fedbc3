import type { MembersState } from '@shared/contract/members';
import type { Belief, PlayClient, Testimony } from '@shared/contract/playground';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LiveValue } from '../../base/live';
import { witness } from './witness';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function ledIn(term: string): MembersState {
  return {
    rows: [],
    leader: { memberId: term, name: 'n1', term },
    clusters: null,
    list: null,
    isProxied: false,
  };
}

const roles = { config: 'app', discovery: 'consumer', election: 'candidate' } as const;

/** etcd gets another leader, while the only client is out of touch and has reported no request. */
function failover(pattern: keyof typeof roles) {
  let belief: Belief = {
    phase: 'watching',
    isInTouch: false,
    refusal: null,
    lease: 'a1',
    key: null,
    revision: null,
    says: '',
    known: 0,
    answered: 0,
    failed: 0,
    stalledMs: 0,
  };
  const role = roles[pattern];
  const client = (): PlayClient => ({
    name: role,
    role,
    pid: 1,
    condition: 'running',
    belief,
    isKeyGone: false,
  });
  const members = new LiveValue(ledIn('2'));
  const told: Testimony[] = [];
  const now = () => ({ pattern, clients: [client()], holding: 'a1' });
  witness(members, now, (testimony) => void told.push(testimony));
  members.value = ledIn('3');
  return { told, believe: (news: Partial<Belief>) => (belief = { ...belief, ...news }) };
}

it.each([
  ['config', { isInTouch: true }, { watching: 1, of: 1 }],
  ['discovery', { answered: 7 }, { answered: 7, failed: 0 }],
  [
    'election',
    { isInTouch: true, stalledMs: 5000 },
    { client: 'candidate', keptLease: true, stalledMs: 5000 },
  ],
  ['election', { isInTouch: true, lease: null }, { client: 'candidate', keptLease: false, stalledMs: 0 }],
] as const)('the testimony of %s waits for a client that is slow to report', (pattern, news, figures) => {
  const { told, believe } = failover(pattern);
  vi.advanceTimersByTime(5000);
  believe(news);
  vi.advanceTimersByTime(1000);
  expect(told).toEqual([{ pattern, ...figures }]);
});

it('an app that stays out of touch is reported as such', () => {
  const { told } = failover('config');
  vi.runAllTimers();
  expect(told).toEqual([{ pattern: 'config', watching: 0, of: 1 }]);
});

it('a holder whose renewal gets no answer is not said to have kept its lease', () => {
  const { told } = failover('election');
  vi.runAllTimers();
  expect(told).toEqual([]);
});
