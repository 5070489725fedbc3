import { create } from '@bufbuild/protobuf';
import { expect, test } from 'vitest';
import { KV, PutResponseSchema, RangeRequestSchema, RangeResponseSchema } from '../gen/kv_pb';
import { Maintenance, StatusRequestSchema, StatusResponseSchema } from '../gen/maintenance_pb';
import { type Asked, Lineage, type WentBack } from './lineage';

interface Told {
  readonly clusterId?: bigint;
  readonly memberId?: bigint;
  readonly leader?: bigint;
  readonly term?: bigint;
  readonly index?: bigint;
  readonly version?: string;
  readonly revision?: bigint;
}

function status(lineage: Lineage, endpoint: string, told: Told, asked: Asked = lineage.ask()): void {
  const { clusterId = 1n, memberId = 8n, term = 2n, index = 10n, revision = 5n, version = '' } = told;
  const header = { clusterId, memberId, raftTerm: term, revision };
  const answer = create(StatusResponseSchema, {
    header,
    version,
    raftIndex: index,
    leader: told.leader ?? 0n,
  });
  lineage.heard(endpoint, asked, Maintenance.method.status, create(StatusRequestSchema), answer);
}

function read(lineage: Lineage, revision: bigint, asked: Asked = lineage.ask(), serializable = false): void {
  const answer = create(RangeResponseSchema, { header: { clusterId: 1n, revision } });
  lineage.heard('a', asked, KV.method.range, create(RangeRequestSchema, { serializable }), answer);
}

function lineageOf(...endpoints: string[]): Lineage {
  const lineage = new Lineage();
  lineage.keep(endpoints);
  return lineage;
}

function histories(lineage: Lineage): readonly WentBack[] {
  const told: WentBack[] = [];
  lineage.onWentBack((each) => told.push(each));
  return told;
}

const groups = (lineage: Lineage) => lineage.clusters.value?.map(({ endpoints }) => endpoints) ?? null;

test('members with one cluster ID are one cluster, however far apart they are', () => {
  const lineage = lineageOf('a', 'b');
  for (let n = 0; n < 5; n++) {
    status(lineage, 'a', { memberId: 1n, index: 90n });
    status(lineage, 'b', { memberId: 2n, index: 3n });
  }
  expect(groups(lineage)).toBeNull();
});

test('other cluster IDs are other clusters, until one of them is left out', () => {
  const lineage = lineageOf('a', 'b', 'c');
  status(lineage, 'a', { memberId: 1n });
  status(lineage, 'b', { memberId: 2n, clusterId: 7n });
  status(lineage, 'c', { memberId: 3n });
  expect(groups(lineage)).toEqual([['a', 'c'], ['b']]);
  lineage.keep(['a', 'c']);
  expect(groups(lineage)).toBeNull();
});

test.each<[string, Told, Told]>([
  ['index', { index: 90n }, { index: 40n }],
  ['version', { version: '3.7.3' }, { version: '3.4.23' }],
  ['term', { term: 9n }, { term: 8n, index: 500n }],
])('two members with one ID are told apart by the %s that goes back', (_, first, second) => {
  const lineage = lineageOf('a', 'b', 'c');
  status(lineage, 'a', first);
  status(lineage, 'b', second);
  // Once, a restart of one member behind two addresses looks the same.
  expect(groups(lineage)).toBeNull();
  status(lineage, 'a', first);
  status(lineage, 'b', second);
  expect(groups(lineage)).toEqual([['a'], ['b']]);
});

test('two addresses of one member are one cluster, also when the member restarts and has lost its commit index', () => {
  const lineage = lineageOf('a', 'b');
  for (let index = 50n; index < 60n; index++) {
    status(lineage, 'a', { index });
    status(lineage, 'b', { index });
  }
  status(lineage, 'b', { index: 55n });
  status(lineage, 'b', { index: 55n });
  status(lineage, 'a', { index: 55n });
  status(lineage, 'b', { index: 57n });
  expect(groups(lineage)).toBeNull();
});

test('of two endpoints with one member ID, the later one is spare until both have followed the same writes', () => {
  const lineage = lineageOf('a', 'b');
  const { spares } = lineage.clusterIdentity;
  for (const endpoint of ['b', 'a']) status(lineage, endpoint, {});
  expect(spares.value).toEqual(['a']);
  for (const revision of [6n, 7n])
    for (const endpoint of ['b', 'a', 'b']) status(lineage, endpoint, { revision });
  expect(spares.value).toEqual([]);
});

test('answers that were asked for at the same time prove nothing', () => {
  const lineage = lineageOf('a', 'b');
  for (let n = 0; n < 5; n++) {
    const [a, b] = [lineage.ask(), lineage.ask()];
    status(lineage, 'a', { index: 90n }, a);
    status(lineage, 'b', { index: 40n }, b);
  }
  expect(groups(lineage)).toBeNull();
});

test('a linearizable answer below what was known is another history, once', () => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  read(lineage, 52n);
  const [before, again] = [lineage.ask(), lineage.ask()];
  read(lineage, 35n, before);
  read(lineage, 35n, again);
  expect(told).toEqual([{ kind: 'earlier', from: 52n, to: 35n }]);
  expect(lineage.newest).toBe(35n);
});

test('an answer of a follower that lags, or that was under way, is no other history', () => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  const early = lineage.ask();
  read(lineage, 52n);
  read(lineage, 50n, early);
  read(lineage, 40n, lineage.ask(), true);
  status(lineage, 'b', { memberId: 2n, revision: 30n });
  expect(told).toEqual([]);
  expect(lineage.newest).toBe(52n);
});

test('a write in another cluster behind the same address is another history', () => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  read(lineage, 5n);
  const answer = create(PutResponseSchema, { header: { clusterId: 2n, revision: 9n } });
  lineage.heard('a', lineage.ask(), KV.method.put, create(KV.method.put.input), answer);
  expect(told).toEqual([{ kind: 'other-cluster', from: 5n, to: 9n }]);
});

test('another cluster behind the only address is another history at once, even at the same revision', () => {
  const lineage = lineageOf('a');
  const told = histories(lineage);
  read(lineage, 29n);
  status(lineage, 'a', { clusterId: 7n, revision: 29n });
  status(lineage, 'a', { clusterId: 7n, revision: 29n });
  expect(told).toEqual([{ kind: 'other-cluster', from: 29n, to: 29n }]);
  expect(groups(lineage)).toBeNull();
  expect([0n, 1n, 7n].map((id) => lineage.isOther(id))).toEqual([false, true, false]);
});

test('a response to a watch tells of another cluster, too', () => {
  const lineage = lineageOf('a');
  const told = histories(lineage);
  read(lineage, 29n);
  expect(lineage.accepts('a', { clusterId: 1n, revision: 30n })).toBe(true);
  expect(lineage.accepts('a', { clusterId: 7n, revision: 36n })).toBe(false);
  expect(told).toEqual([{ kind: 'other-cluster', from: 29n, to: 36n }]);
  expect(lineage.accepts('a', { clusterId: 7n, revision: 37n })).toBe(true);
});

test('several addresses lead to another cluster once all of them do; before, they are different clusters', () => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  for (const [endpoint, memberId] of [
    ['a', 1n],
    ['b', 2n],
  ] as const)
    status(lineage, endpoint, { memberId });
  status(lineage, 'a', { memberId: 3n, clusterId: 7n });
  expect(lineage.accepts('a', { clusterId: 7n, revision: 5n })).toBe(false);
  expect(groups(lineage)).toEqual([['a'], ['b']]);
  expect(told).toEqual([]);
  status(lineage, 'b', { memberId: 4n, clusterId: 7n });
  expect(groups(lineage)).toBeNull();
  expect(told).toMatchObject([{ kind: 'other-cluster' }]);
});

test('an address that this connection does not have says nothing of its cluster', () => {
  const lineage = lineageOf('a');
  const told = histories(lineage);
  read(lineage, 5n);
  status(lineage, 'elsewhere', { clusterId: 7n });
  expect(told).toEqual([]);
});

test('a revision that only a status told counts until the same endpoint tells a lower one', () => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  read(lineage, 5n);
  status(lineage, 'a', { memberId: 1n, revision: 1_000_000n });
  status(lineage, 'b', { memberId: 2n, revision: 6n });
  expect(lineage.newest).toBe(1_000_000n);
  status(lineage, 'a', { memberId: 1n, revision: 6n });
  expect(lineage.newest).toBe(6n);
  read(lineage, 6n);
  expect(told).toEqual([]);
});

test('a status above a later linearizable answer is not true, and is no other history', () => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  const [moves, early] = [[] as bigint[], lineage.ask()];
  lineage.onMoved(() => moves.push(lineage.newest));
  status(lineage, 'a', { revision: 1_000_000n });
  read(lineage, 5n, early);
  expect(lineage.newest).toBe(1_000_000n);
  read(lineage, 5n);
  status(lineage, 'a', { revision: 1_000_001n });
  expect(lineage.newest).toBe(5n);
  status(lineage, 'a', { revision: 7n });
  expect(moves).toEqual([1_000_000n, 5n, 7n]);
  expect(told).toEqual([]);
});

test('a status without a revision tells nothing', () => {
  const lineage = lineageOf('a');
  status(lineage, 'a', { revision: 0n });
  expect(lineage.newest).toBe(0n);
});

test('a member that lied about its ID is one of the cluster again when it tells the truth', () => {
  const lineage = lineageOf('a', 'b');
  for (let n = 0; n < 4; n++) {
    status(lineage, 'a', { memberId: 1n, index: 90n });
    status(lineage, 'b', { memberId: 1n, index: 40n });
  }
  expect(groups(lineage)).toEqual([['a'], ['b']]);
  status(lineage, 'b', { memberId: 2n, index: 90n });
  expect(groups(lineage)).toBeNull();
});

test.each<Told>([{ term: 2n ** 63n }, { index: 2n ** 63n }, { clusterId: 7n }])(
  'one status with %o does not divide a cluster for good',
  (lie) => {
    const lineage = lineageOf('a', 'b');
    status(lineage, 'b', {});
    status(lineage, 'a', lie);
    for (let n = 0; n < 4; n++) for (const endpoint of ['b', 'a']) status(lineage, endpoint, {});
    expect(groups(lineage)).toBeNull();
  },
);

test.each([
  [1n, 60n, []],
  [1n, 40n, [{ kind: 'earlier', from: 50n, to: 40n }]],
  [2n, 60n, [{ kind: 'other-cluster', from: 50n, to: 60n }]],
])(
  'edited endpoints that lead to cluster %d at revision %d are compared with the old ones',
  (clusterId, revision, expected) => {
    const lineage = lineageOf('a');
    const told = histories(lineage);
    read(lineage, 50n);
    lineage.restart(['a']);
    status(lineage, 'a', { clusterId, revision });
    if (clusterId === 1n) read(lineage, revision);
    expect(told).toEqual(expected);
  },
);

test('the sides of a split stay apart through an election, until all follow one leader', () => {
  const lineage = lineageOf('a', 'b', 'c');
  status(lineage, 'a', { memberId: 1n, leader: 1n });
  status(lineage, 'b', { memberId: 2n, leader: 2n });
  expect(groups(lineage)).toBeNull();
  lineage.clusterIdentity.split('a', 'b');
  status(lineage, 'c', { memberId: 3n });
  expect(groups(lineage)).toEqual([['a'], ['b']]);
  status(lineage, 'c', { memberId: 3n, leader: 2n });
  expect(groups(lineage)).toEqual([['a'], ['b', 'c']]);
  status(lineage, 'b', { memberId: 2n });
  status(lineage, 'c', { memberId: 3n, leader: 3n, term: 3n });
  expect(groups(lineage)).toEqual([['a'], ['b', 'c']]);
  status(lineage, 'a', { memberId: 1n, leader: 3n, term: 3n });
  expect(groups(lineage)).toBeNull();
});

test.each([
  { source: 'read', chosen: 'a', kinds: [] },
  { source: 'read', chosen: 'b', kinds: ['other-cluster'] },
  { source: 'watch', chosen: 'a', kinds: [] },
  { source: 'watch', chosen: 'b', kinds: ['other-cluster'] },
])('after a $source at side a of a split, choosing $chosen tells $kinds', ({ source, chosen, kinds }) => {
  const lineage = lineageOf('a', 'b');
  const told = histories(lineage);
  status(lineage, 'a', { memberId: 1n, leader: 1n });
  status(lineage, 'b', { memberId: 2n, leader: 2n });
  if (source === 'read') read(lineage, 5n);
  else lineage.accepts('a', { clusterId: 1n, revision: 5n });
  lineage.clusterIdentity.split('a', 'b');
  // The connection and its client both restart it.
  lineage.restart([chosen]);
  lineage.restart([chosen]);
  status(lineage, chosen, { revision: 9n });
  expect(told.map(({ kind }) => kind)).toEqual(kinds);
});

test('behind a proxy, a member that is cut off does not lower the revision that another one told', () => {
  const lineage = lineageOf('a');
  status(lineage, 'a', { memberId: 1n, revision: 9n });
  status(lineage, 'a', { memberId: 2n, revision: 5n });
  expect(lineage.newest).toBe(9n);
  read(lineage, 6n);
  expect(lineage.newest).toBe(6n);
});

test('a second step back that overlaps another call proves nothing, so it asks for another look', () => {
  const lineage = new Lineage();
  lineage.keep(['a']);
  let doubts = 0;
  lineage.clusterIdentity.onDoubt(() => doubts++);
  const { status } = Maintenance.method;
  const hear = (raftIndex: bigint, asked = lineage.ask()) => {
    const told = create(status.output, { header: { clusterId: 1n, memberId: 1n }, raftIndex });
    lineage.heard('a', asked, status, create(status.input), told);
  };
  hear(20n);
  hear(5n);
  const overlapping = lineage.ask();
  hear(20n);
  hear(5n, overlapping);
  expect([doubts, lineage.clusterIdentity.isMixed]).toEqual([2, false]);
});
