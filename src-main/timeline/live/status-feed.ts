import { isDeepStrictEqual } from 'node:util';
import type { MemberRow, MembersState } from '@shared/contract/members';
import { CLUSTER, type Happening, MAX_NAME_LENGTH, type Moment } from '@shared/contract/moments';
import { type Disposable, DisposableStore } from '../../base/lifecycle';
import type { Live } from '../../base/live';

/** What a feed needs of a timeline. */
export interface TimelineSink {
  add(moment: Moment): void;
  name(memberId: string, node: string): void;
}

/** Tells what the app did or saw; `at` is microseconds since 1970, and now by default. */
export type RecordMoment = (node: string, what: Happening, at?: number) => void;

export function momentRecorder(timeline: TimelineSink): RecordMoment {
  return (node, what, at = Date.now() * 1000) =>
    timeline.add({ at, node: node.slice(0, MAX_NAME_LENGTH), what, line: null });
}

/** A follower learns with the next message what is committed, so a few entries are no lag. */
const MIN_LAG = 20;
/** A lag that lasts is told this often. Milliseconds. */
const LAG_EVERY_MS = 900;

/** Tells how far followers are behind. Each answer is compared with the leader's answer before it, so the lag is at least that. */
export function followLags(members: Live<MembersState>, tell: RecordMoment): Disposable {
  const told = new Map<string, { readonly entries: number; readonly tick: number }>();
  let before = members.value;
  return members.onChange(() => {
    const { rows, leader } = before;
    before = members.value;
    const committed = rows.find(({ status }) => status?.memberId === leader?.memberId)?.status?.raftIndex;
    if (!committed) return;
    for (const { name, endpoint, status, at, failure } of members.value.rows) {
      if (failure || !status?.raftIndex || rows.some((row) => row.endpoint === endpoint && row.at === at))
        continue;
      const behind = Math.min(Number(committed) - Number(status.raftIndex), Number.MAX_SAFE_INTEGER);
      const entries = behind < MIN_LAG ? 0 : behind;
      const last = told.get(endpoint) ?? { entries: 0, tick: -Infinity };
      if (entries === last.entries || performance.now() - last.tick < LAG_EVERY_MS) continue;
      told.set(endpoint, { entries, tick: performance.now() });
      tell(name, { kind: 'lags', entries });
    }
  });
}

/** A log shows a new role within this time. Milliseconds. */
const LOGGED_MS = 3000;

export type Became = Extract<Happening, { kind: 'became' }>;

/**
 * Tells the roles that the nodes' status shows and their logs do not, as when the disk was full or a log was deleted. `roles` has
 * the last one that was told of each node.
 */
export function followUnlogged(
  members: Live<MembersState>,
  roles: Map<string, Became>,
  tell: RecordMoment,
): Disposable {
  const unlogged = new Map<string, { readonly what: Became; readonly tick: number }>();
  return members.onChange(() => {
    for (const row of members.value.rows) {
      const [what, last, known] = [shownBy(row).at(-1), roles.get(row.name), unlogged.get(row.name)];
      if (what?.kind !== 'became' || (last && !isNewer(what, last))) unlogged.delete(row.name);
      else if (!known || !isDeepStrictEqual(known.what, what))
        unlogged.set(row.name, { what, tick: performance.now() });
      else if (performance.now() - known.tick >= LOGGED_MS) {
        roles.set(row.name, what);
        tell(row.name, what, Math.round(Date.now() - (performance.now() - known.tick)) * 1000);
      }
    }
  });
}

function isNewer(shown: Became, last: Became): boolean {
  return shown.term === last.term ? last.role === 'candidate' : BigInt(shown.term) > BigInt(last.term);
}

/**
 * Feeds the timeline of a remote cluster with what its members' status shows: who leads and in which term, but no votes.
 * `seen` keeps the cluster's ID from one feed of a timeline to the next.
 */
export function followStatus(
  members: Live<MembersState>,
  timeline: TimelineSink,
  seen: { clusterId?: string } = {},
): Disposable {
  const tell = momentRecorder(timeline);
  const told = new Map<string, readonly Happening[]>();
  const take = () => {
    const { rows, list, clusters, leader } = members.value;
    // Members have their names once they are listed.
    const known = list === null || clusters !== null ? [] : rows.filter(({ status }) => status !== null);
    // When a member has several endpoints, prefer one that answers.
    const byName = new Map(
      known
        .toSorted((one, other) => Number(!one.failure) - Number(!other.failure))
        .map((row) => [row.name, row]),
    );
    const clusterId = known.find(({ failure }) => !failure)?.status?.clusterId;
    if (clusterId !== undefined && clusterId !== (seen.clusterId ??= clusterId)) {
      seen.clusterId = clusterId;
      [...told.keys()].forEach(forget);
      tell(CLUSTER, { kind: 'other-cluster' });
    }
    // A leader that is an endpoint reports its own role.
    const unasked = known.some(({ status }) => status?.memberId === leader?.memberId) ? null : leader;
    for (const name of told.keys()) if (!byName.has(name)) forget(name);
    for (const [name, row] of byName) {
      const [before = [{ kind: 'joins', as: 'voter' }], now] = [
        told.get(name),
        [...shownBy(row), ...following(row, unasked)],
      ];
      told.set(name, now);
      for (const what of now) if (!before.some((each) => isDeepStrictEqual(each, what))) tell(name, what);
    }
  };
  const forget = (name: string) => {
    told.delete(name);
    tell(name, { kind: 'unseen', why: 'not-asked' });
  };
  const store = new DisposableStore();
  store.defer(() => [...told.keys()].forEach(forget));
  store.add(members.onChange(take));
  store.add(followLags(members, tell));
  take();
  return store;
}

function shownBy({ status, failure }: MemberRow): readonly Happening[] {
  const joins = { kind: 'joins', as: status?.isLearner ? 'learner' : 'voter' } as const;
  if (failure || !status?.raftTerm) return [joins, { kind: 'unseen', why: 'no-answer' }];
  // Its status does not tell a candidate from a follower.
  if (status.leader === null) return [joins, { kind: 'unseen', why: 'no-leader' }];
  const role = status.leader === status.memberId ? 'leader' : 'follower';
  return [joins, { kind: 'became', role, term: status.raftTerm }];
}

function following({ status, failure }: MemberRow, leader: MembersState['leader']): readonly Happening[] {
  if (failure || !leader || status?.leader !== leader.memberId || !status.raftTerm) return [];
  return [{ kind: 'follows', peer: leader.name.slice(0, MAX_NAME_LENGTH), term: status.raftTerm }];
}
