import type { ClientFinding } from '@shared/contract/client-findings';
import type { CallRow, Client, ClientsState } from '@shared/contract/clients';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { reactive } from 'vue';
import { runCommand } from '../../actions/commands';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { firstRows } from '../../lists/first-rows.fixture';
import { sampleCluster } from '../../members/sample';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import ClientsArea from './ClientsArea.vue';

const calls = fakeEngine.clients;
const { state } = fakeLive(calls.state);
const { state: details } = fakeLive(calls.details);
const { rows, asked } = fakeList(calls.log);
fakeLive(fakeEngine.members.watch);
fakeLive(fakeEngine.settings.watch);
const shown = reactive<StorePart<typeof useConnection, 'ref' | 'ready' | 'cluster' | 'name'>>({
  ref: null,
  ready: true,
  cluster: null,
  name: 'staging',
});

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../rpc/list', async () => (await import('../../rpc/fake-list.fixture')).listModule);
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));

const running = sampleCluster();
const cluster = running.id;
const at = '2027-01-10T10:00:00.000Z';
const bytes = (text: string) => new TextEncoder().encode(text);
const server = { pid: 41, name: 'node server.js' };
const web: Client = {
  id: 'web',
  process: server,
  userAgent: 'grpc-node-js/1.12',
  members: ['n1', 'n2'],
  connections: 2,
  protocols: ['grpc'],
  connectedAt: at,
  endedAt: null,
  calls: 90,
  callsPerSecond: 2.54,
  watches: 3,
  leases: 1,
  bytesSent: 2048,
  bytesReceived: 512,
  fault: null,
};
const worker: Client = { ...web, id: 'worker', process: { pid: 42, name: 'worker' } };
const call: CallRow = {
  kind: 'call',
  seq: 0,
  at,
  client: 'web',
  process: server,
  member: 'n1',
  method: 'Range',
  range: { key: bytes('/app/'), rangeEnd: bytes('/app0') },
  lease: null,
  durationMs: 12,
  status: 0,
  message: null,
  revision: '7',
};

function send(part: Partial<ClientsState>): Promise<unknown> {
  state.value = {
    clients: [web, worker],
    moreEnded: 0,
    findings: [],
    log: { paused: false, waiting: 0 },
    ...part,
  };
  return flushPromises();
}

enableAutoUnmount(afterEach);
beforeEach(async () => {
  setActivePinia(createPinia());
  for (const each of [calls.disturb, calls.restore, calls.reset, calls.pause, calls.clear])
    each.mockResolvedValue();
  shown.ref = { kind: 'local', cluster };
  shown.cluster = running;
  await send({});
});

function area() {
  return mount(ClientsArea, {
    attachTo: document.body,
    global: { stubs: { UiVirtualList: firstRows, UiDialog: plainDialog } },
  });
}
type Area = ReturnType<typeof area>;

const rowsOf = (view: Area, list: string) =>
  view.findAll(`[role="listbox"][aria-label="${list}"] [role="option"]`);
const cellsOf = (view: Area, list: string) =>
  rowsOf(view, list).map((row) => row.findAll('.cell').map((cell) => cell.text().replace(/\s+/g, ' ')));
const select = (view: Area, index: number) => rowsOf(view, 'Connected programs')[index]?.trigger('click');

async function press(view: Area, name: string): Promise<void> {
  const found = view
    .findAll('button')
    .find((each) => each.text() === name || each.attributes('aria-label') === name);
  if (!found) throw new Error(`no button ${name}`);
  await found.trigger('click');
  await flushPromises();
}

it('lists each program with its figures, and a fault before the end of its connections', async () => {
  await send({ clients: [web, { ...worker, endedAt: at, fault: { kind: 'cut' } }] });
  const [first, second] = cellsOf(area(), 'Connected programs');
  expect(first).toEqual([
    'node server.js (41)',
    'connected',
    'n1, n2',
    'Calls/s 2.5',
    'Watches 3',
    'Leases 1',
    'Sent 2 KiB',
    'Received 512 B',
  ]);
  expect(second?.[1]).toBe('cut off');
});

it('with TLS says that it shows only connections and bytes, and claims no count of calls', async () => {
  await send({ clients: [{ ...web, protocols: ['tls'], callsPerSecond: 0, watches: 0, leases: 0 }] });
  const view = area();
  expect(view.text()).toContain('With TLS, only connections and bytes are shown');
  expect(cellsOf(view, 'Connected programs')[0]?.slice(3, 7)).toEqual([
    'Calls/s –',
    'Watches –',
    'Leases –',
    'Sent 2 KiB',
  ]);
  expect(asked()).toBeNull();
});

it('tells how to connect a program, and asks nothing about a remote cluster', async () => {
  await send({ clients: [] });
  const view = area();
  expect(view.text()).toContain(running.nodes.map(({ clientUrl }) => clientUrl).join());
  shown.ref = { kind: 'remote', id: 'r' };
  shown.cluster = null;
  await flushPromises();
  expect(view.text()).toContain('Calls to staging do not pass through Quorate');
  expect(calls.state).toHaveBeenCalledOnce();
});

it('closes every stream with the view, so that the relay stops decoding', async () => {
  const view = area();
  await select(view, 0);
  const signals = [calls.state, calls.details].map(({ mock }) => mock.lastCall?.[1]?.signal);
  expect(signals.map((signal) => signal?.aborted)).toEqual([false, false]);
  view.unmount();
  expect(signals.map((signal) => signal?.aborted)).toEqual([true, true]);
  expect(asked()).toBeNull();
});

it('acts on the selected client, also after the rows have moved', async () => {
  const view = area();
  await select(view, 1);
  await send({ clients: [worker, web] });
  expect(rowsOf(view, 'Connected programs')[0]?.attributes('aria-selected')).toBe('true');
  await press(view, 'Restore');
  expect(calls.restore).not.toHaveBeenCalled();
  await press(view, 'Cut off');
  expect(calls.disturb).toHaveBeenCalledWith({ cluster, client: 'worker', fault: { kind: 'cut' } });
  await send({ clients: [web, { ...worker, fault: { kind: 'cut' } }] });
  expect(runCommand('clients.restore')).toBe(true);
  expect(calls.restore).toHaveBeenCalledWith({ cluster, client: 'worker' });
});

it('slows a client down only by a delay that the engine takes', async () => {
  const view = area();
  await select(view, 0);
  await press(view, 'Slow down…');
  for (const typed of ['0', '1.5', '2 s', '60001']) {
    await view.get('[role="spinbutton"]').setValue(typed);
    await view.get('form').trigger('submit');
    expect(view.text()).toContain('Type a whole number from 1 to 60,000.');
  }
  await view.get('[role="spinbutton"]').setValue('250');
  await view.get('form').trigger('submit');
  await flushPromises();
  expect(calls.disturb.mock.calls).toEqual([
    [{ cluster, client: 'web', fault: { kind: 'slow', delayMs: 250 } }],
  ]);
  expect(view.find('form').exists()).toBe(false);
});

it('links a client’s watches to Keys, and its leases to Leases', async () => {
  const watch = { member: 'n1', startRevision: null, revision: '44', requestedAt: at, end: null };
  details.value = {
    connections: [],
    methods: [],
    watches: [
      { ...watch, id: '1', key: bytes('a'), rangeEnd: bytes('') },
      { ...watch, id: '2', key: bytes('a'), rangeEnd: bytes('b'), end: { at, by: 'lost' } },
      { ...watch, id: '3', key: bytes('a'), rangeEnd: bytes('x') },
    ],
    leases: [{ lease: '7b', member: 'n2', ttl: 10, renewals: 4, lastRenewedAt: at, state: 'lapsed' }],
  };
  const view = area();
  await select(view, 0);
  expect(view.findAll('a').map((link) => link.attributes('href'))).toEqual([
    `#/keys?local=${cluster}&key=a`,
    `#/keys?local=${cluster}&prefix=a`,
    `#/leases?local=${cluster}&lease=000000000000007b`,
  ]);
  expect(view.text()).toMatch(/Lost at .*from a up to x.*no longer renewed.*TTL 10 s · renewed 4 times/s);
});

it('puts harm before advice and resolved findings last, and selects a finding’s client', async () => {
  const finding = { process: server, others: 0, foundAt: at, resolvedAt: null };
  const keys = { kind: 'key', key: '/flag', end: '' } as const;
  const lapse = {
    kind: 'lease-not-renewed',
    lease: '7b',
    ttl: 5,
    lastRenewedAt: at,
    isAfterFailure: true,
  } as const;
  const findings: ClientFinding[] = [
    { ...finding, id: '1', evidence: lapse, resolvedAt: at },
    { ...finding, id: '2', evidence: { kind: 'polling', keys, reads: 100, forMs: 5000 } },
    { ...finding, id: '3', evidence: lapse, process: { pid: 42, name: 'worker' } },
  ];
  await send({ findings });
  const view = area();
  expect(view.findAll('[aria-label="Findings"] li').map((each) => each.text())).toEqual([
    expect.stringMatching(/^worker \(42\).*Stopped renewing/s),
    expect.stringContaining('/flag'),
    expect.stringContaining('resolved at'),
  ]);
  await press(view, 'worker (42)');
  expect(view.find('section[aria-label="worker (42)"]').exists()).toBe(true);
});

it('shows each call with its result, and where calls are missing', () => {
  rows.value = [
    call,
    { ...call, method: 'Put', status: 14, message: 'etcdserver: no leader' },
    { ...call, method: 'LeaseKeepAlive', range: null, lease: '7b', status: 'lost' },
    { kind: 'skipped', seq: 3, at, calls: 1200 },
  ];
  const [read, failed, renewal, gap] = cellsOf(area(), 'Calls of the clients');
  expect(read?.slice(1)).toEqual(['node server.js (41)', 'n1', 'Range', '/app/…', '12 ms', 'OK']);
  expect(failed?.at(-1)).toBe('Unavailable: etcdserver: no leader');
  expect(renewal?.slice(4)).toEqual(['lease 000000000000007b', '12 ms', 'Connection lost']);
  expect(gap?.[0]).toContain('1,200 calls came too fast to be logged');
});

it('filters the log in the engine, keeps the filter over a jump, and drops it with the cluster', async () => {
  const before = area();
  await select(before, 1);
  await press(before, 'Show only its calls');
  await before.get('input[aria-label="Search the calls"]').setValue('a\\x00');
  await expect.poll(asked).toMatchObject({ client: 'worker', search: bytes('a\0') });
  before.unmount();
  const view = area();
  expect(asked()).toMatchObject({ client: 'worker' });
  expect(view.text()).toContain('No call matches the filter.');
  shown.cluster = { ...running, id: 'other' };
  await flushPromises();
  expect(asked()).toMatchObject({ cluster: 'other', client: null, search: bytes('') });
});

it('pauses by Space in the log, says how many calls wait, and clears', async () => {
  rows.value = [call];
  const view = area();
  await view.get('[role="listbox"][aria-label="Calls of the clients"]').trigger('keydown', { key: ' ' });
  await send({ log: { paused: true, waiting: 12 } });
  expect(view.text()).toContain('paused, 12 waiting');
  await press(view, 'Resume');
  expect(calls.pause.mock.calls.map(([{ paused }]) => paused)).toEqual([true, false]);
  await press(view, 'Clear the log');
  expect(calls.clear).toHaveBeenCalledWith({ cluster });
});
