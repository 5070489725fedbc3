import { describe, expect, it } from 'vitest';
import type { SeenCall, SeenConnection, SeenWatch, TrafficReport } from '../../local/relay/traffic/report';
import { type Fault, ProgramTraffic } from './program-traffic';
import { mayChange, verdictOn } from './verdict';

/** A connection has the name of its member, and member nN has port N. */
const connection = (id: string, more: Partial<SeenConnection> = {}): SeenConnection => ({
  id,
  port: Number(id.slice(1)),
  process: null,
  protocol: 'grpc',
  userAgent: null,
  openedAt: 0,
  end: null,
  bytesSent: 0,
  bytesReceived: 0,
  calls: {},
  ...more,
});

const call = (startedAt: number, more: Partial<SeenCall> = {}): SeenCall => ({
  connection: 'n1',
  method: 'Put',
  key: 'YQ==',
  rangeEnd: null,
  lease: null,
  reads: [],
  startedAt,
  durationMs: 10,
  status: 0,
  message: null,
  revision: null,
  ...more,
});

const kill = (node: string, at: number): Fault => ({ kind: 'kill', nodes: [node], from: at, to: at });
/** A call every 100 ms, the last of which ends at 10,000. */
const steady = Array.from({ length: 10 }, (_, index) => call(9090 + index * 100));
const atN2 = { connection: 'n2' };

/** The program is connected to n1 from the start. */
function after(faults: readonly Fault[], ...reports: readonly Partial<TrafficReport>[]): ProgramTraffic {
  const traffic = new ProgramTraffic(faults, (port) => `n${port}`);
  const empty = { at: 60_000, connections: [], watches: [], leases: [], calls: [], skipped: 0 };
  traffic.take({ ...empty, at: 0, connections: [connection('n1')] });
  for (const report of reports) traffic.take({ ...empty, ...report });
  return traffic;
}

describe('the longest time without a success', () => {
  const unavailable = { status: 14 };
  const stream = { method: 'Watch', key: null, durationMs: 9000 };
  it.each([
    [
      'is the slowest call of a program that is idle in between',
      [call(1000), call(30_000, { durationMs: 40 })],
      40,
    ],
    ['runs from a failed call to the next success', [call(1000), call(5000, unavailable), call(6990)], 2000],
    [
      'counts a call that timed out',
      [call(5000, { status: 'cancelled', durationMs: 500 }), call(5990)],
      1000,
    ],
    [
      'is not a slow call while others succeed',
      [call(1000, { durationMs: 500 }), call(1200), call(1400)],
      90,
    ],
    ['does not begin with a refusal', [call(1000, { status: 5 }), call(9000)], 10],
    ['is not the wait for a lock', [call(1000), call(2000, { method: 'Lock', durationMs: 9000 })], 10],
    ['begins when a stream breaks', [call(1000, { ...stream, status: 'lost' }), call(10_490)], 500],
    [
      'does not begin when the program ends a stream',
      [call(1000, { ...stream, status: 'cancelled' }), call(20_000)],
      10,
    ],
  ] as const)('%s', (_, calls, ms) => {
    expect(after([], { calls }).calls.outage).toEqual({ duration: ms * 1000, isOpen: false });
  });

  it('counts the silence of a steady program whose member was killed, from when its next call was due', () => {
    const { outage } = after([kill('n1', 10_050)], { calls: [...steady, call(13_090)] }).calls;
    expect(outage).toEqual({ duration: 3_000_000, isOpen: false });
  });

  it.each([
    ['had gone idle before the fault', kill('n1', 12_000)],
    ['did not use that member', kill('n3', 10_050)],
  ])('does not count the silence of a program that %s', (_, fault) => {
    expect(after([fault], { calls: [...steady, call(20_000)] }).calls.outage?.duration).toBe(10_000);
  });

  it('lasts until the end when no success follows', () => {
    const { outage } = after([], { calls: [call(1000), call(50_000, unavailable)] }).calls;
    expect(outage).toEqual({ duration: 10_000_000, isOpen: true });
  });
});

it('says of each fault whether it hit the program, and where the next success came', () => {
  const { faults, members } = after(
    [kill('n1', 10_000), kill('n1', 30_000), kill('n2', 50_000)],
    // The call that was under way at the fault proves nothing.
    { at: 10_100, connections: [connection('n1', { end: { at: 10_010, by: 'node' } })], calls: [call(9995)] },
    { connections: [connection('n2')], calls: [call(11_490, atN2), call(30_010, atN2)] },
  ).calls;
  expect(members).toEqual(['n1', 'n2']);
  expect(faults).toMatchObject([
    { isTouched: true, success: { member: 'n2', after: 1_500_000 } },
    { isTouched: false, success: { member: 'n2', after: 20_000 } },
    { isTouched: true, success: null },
  ]);
});

it('counts failures by kind, and keeps a bounded number of messages', () => {
  const noLeader = { status: 14, message: 'etcdserver: no leader' };
  const unique = Array.from({ length: 500 }, (_, index) => call(5, { status: 2, message: `ID ${index}` }));
  const calls = [call(1), call(2, noLeader), call(3, { ...noLeader, method: 'Range' }), ...unique];
  const { failures, methods } = after([], { calls }).calls;
  expect(failures.slice(0, 2)).toEqual([
    { status: 2, message: '', methods: ['Put'], count: 451 },
    { ...noLeader, methods: ['Put', 'Range'], count: 2 },
  ]);
  expect(methods).toEqual([
    { method: 'Put', succeeded: 1, failed: 501 },
    { method: 'Range', succeeded: 0, failed: 1 },
  ]);
});

describe('the verdict', () => {
  const faults = [kill('n1', 10_050)];
  const evidence = {
    hasEnded: false,
    isInterrupted: false,
    isAsPlanned: true,
    stepsEndedAt: 15_000,
    findings: [],
    unsettled: 0,
  };
  const recovered = after(faults, { calls: [...steady, call(16_000)] });
  const watch: SeenWatch = {
    id: 'w',
    connection: 'n1',
    key: 'YQ==',
    rangeEnd: '',
    startRevision: '0',
    filters: [],
    requestedAt: 0,
    createdRevision: '1',
    lastRevision: '2',
    end: null,
  };
  const only = (protocol: SeenConnection['protocol']) => {
    const traffic = new ProgramTraffic(faults, String);
    const connections = [connection('n1', { protocol })];
    traffic.take({ at: 60_000, connections, watches: [], leases: [], calls: [], skipped: 0 });
    return traffic;
  };

  it.each([
    ['survived', 'a success after the steps', { traffic: recovered }],
    ['survived', 'a rare call after the fault', { traffic: after(faults, { calls: [call(11_000)] }) }],
    [
      'survived',
      'an event after the fault',
      { traffic: after(faults, { at: 11_000 }, { watches: [watch] }) },
    ],
    [
      'no-evidence',
      'an event that may be older',
      { traffic: after(faults, { at: 10_100, watches: [watch] }) },
    ],
    [
      'survived',
      'a watch that came back before a later fault',
      { traffic: after([...faults, kill('n2', 13_000)], { calls: [call(11_000, { method: 'Watch' })] }) },
    ],
    ['no-evidence', 'no call after the fault', { traffic: after(faults, { calls: [call(1000)] }) }],
    [
      'no-evidence',
      'a steady program that falls silent later',
      { traffic: after(faults, { calls: [...steady, call(11_000)] }) },
    ],
    [
      'not-recovered',
      'a steady program that falls silent at the fault',
      { traffic: after(faults, { calls: steady }) },
    ],
    [
      'not-recovered',
      'a last call that failed',
      { traffic: after(faults, { calls: [call(16_000), call(17_000, { status: 14 })] }) },
    ],
    ['unsettled', 'a watch that is not back yet', { traffic: recovered, unsettled: 1 }],
    ['ended-early', 'a program that recovered but ended', { traffic: recovered, hasEnded: true }],
    ['interrupted', 'Ctrl+C after it recovered', { traffic: recovered, isInterrupted: true }],
    ['interrupted', 'Ctrl+C that ended it', { traffic: recovered, isInterrupted: true, hasEnded: true }],
    ['unplanned', 'a step that went wrong', { traffic: recovered, isAsPlanned: false }],
    ['never-connected', 'no connection', { traffic: new ProgramTraffic([], String), hasEnded: true }],
    ['tls', 'calls under TLS', { traffic: only('tls') }],
    ['not-grpc', 'calls over HTTP', { traffic: only('http') }],
  ])('is %s for %s', (verdict, _, seen) => {
    expect(verdictOn({ ...evidence, ...seen })).toBe(verdict);
  });

  it('waits after the first harm, until every watch and lease is settled', () => {
    expect([mayChange('harmed', 1), mayChange('harmed', 0)]).toEqual([true, false]);
    expect(mayChange('interrupted', 1)).toBe(false);
  });
});
