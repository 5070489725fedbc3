import { MAX_DETAILS } from '@shared/contract/clients';
import { expect, it } from 'vitest';
import type { SeenConnection, SeenLease, TrafficReport } from '../local/relay/traffic/report';
import { Roster } from './roster';

const NO_FAULTS = new Map();

function connection(id: string, pid: number, more: Partial<SeenConnection> = {}): SeenConnection {
  const bytes = { bytesSent: 10, bytesReceived: 20 };
  const process = { pid, name: 'server' };
  return {
    id,
    port: 1,
    process,
    protocol: 'grpc',
    userAgent: null,
    openedAt: 0,
    end: null,
    calls: {},
    ...bytes,
    ...more,
  };
}

const endedAt = (at: number) => ({ end: { at, by: 'client' } }) as const;

function report(at: number, parts: Partial<TrafficReport>): TrafficReport {
  return { at, connections: [], watches: [], leases: [], calls: [], skipped: 0, ...parts };
}

function newRoster() {
  const roster = new Roster((port) => `n${port}`);
  const take = (taken: TrafficReport) => {
    roster.take(taken);
    roster.trim(NO_FAULTS);
    return roster.list(NO_FAULTS);
  };
  return { roster, take };
}

it('adds up the connections of a process, and leaves calls from before the first report out of its rate', () => {
  const { take } = newRoster();
  const connections = [connection('a', 7, { calls: { Put: 1000 } }), connection('b', 7, { port: 2 })];
  expect(take(report(1000, { connections })).clients).toMatchObject([
    { members: ['n1', 'n2'], connections: 2, calls: 1000, callsPerSecond: 0, bytesSent: 20 },
  ]);
  const later = [connection('a', 7, { calls: { Put: 1030, Range: 10 }, ...endedAt(2500) })];
  expect(take(report(3000, { connections: later })).clients).toMatchObject([
    { members: ['n2'], connections: 1, calls: 1040, callsPerSecond: 20, bytesSent: 20, endedAt: null },
  ]);
});

it('does not let many runs of one program push another off the list', () => {
  const { roster, take } = newRoster();
  const runs = Array.from({ length: 5000 }, (_, run) =>
    connection(`run${run}`, 0, { process: { pid: 100 + run, name: 'etcdctl' }, ...endedAt(10 + run) }),
  );
  const { clients, moreEnded } = take(
    report(6000, { connections: [connection('a', 7, endedAt(1)), ...runs] }),
  );
  expect(clients.map(({ process }) => process?.pid)).toEqual([5099, 5098, 5097, 7]);
  expect(moreEnded).toBe(4997);
  expect(roster.find('100')).toBeNull();
});

it('counts each call once, also after a time without reports and when connections are forgotten', () => {
  const { roster, take } = newRoster();
  const short = Array.from({ length: 1000 }, (_, nth) =>
    connection(`c${nth}`, 7, { calls: { Put: 1 }, ...endedAt(nth) }),
  );
  take(report(2000, { connections: [...short, connection('open', 7)] }));
  expect(roster.find('7')?.connections.size).toBe(MAX_DETAILS + 1);
  const missed = connection('missed', 7, { calls: { Put: 1 }, ...endedAt(3000) });
  const { clients } = take(roster.changesIn(report(9000, { connections: [...short, missed] })));
  expect(clients).toMatchObject([{ calls: 1001, connections: 0, endedAt: new Date(3000).toISOString() }]);
});

it('counts a lease once while any connection renews it, and no longer after its TTL', () => {
  const { take } = newRoster();
  const renewed = (on: string, at: number): SeenLease => {
    const times = { firstRenewedAt: 0, lastRenewedAt: at, revokedAt: null };
    return { id: on, connection: on, lease: 'f', ttl: 5, renewals: 1, ...times };
  };
  const [connections, leases] = [
    [connection('a', 7), connection('b', 7)],
    [renewed('b', 4000), renewed('a', 0)],
  ];
  expect(take(report(6000, { connections, leases })).clients[0]?.leases).toBe(1);
  expect(take(report(9500, {})).clients[0]?.leases).toBe(0);
});
