import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest';
import { answeredRow } from '../../members/rows.fixture';
import type { ProcessEntry } from '../process/process-entry';
import { LocalNode } from './node';

const folder = mkdtempSync(join(tmpdir(), 'quorate-test-node-'));
afterAll(() => rmSync(folder, { recursive: true }));
const dataFolder = join(folder, 'n1', 'data');
const entry: ProcessEntry = {
  pid: 4242,
  startTime: '1',
  startedAt: '2026-11-23T17:00:00.000Z',
  state: 'running',
  executable: '/opt/etcd',
  command: { kind: 'arguments', all: ['/opt/etcd', '--name=n1', `--data-dir=${dataFolder}`] },
};

beforeEach(() => vi.useFakeTimers({ toFake: ['Date', 'performance'], now: Date.parse(entry.startedAt) }));
afterEach(() => vi.useRealTimers());

/** A node whose process has just begun and whose member does not answer. */
function begun(electionMsAtStart = 1000) {
  let electionMs = 1000;
  const none = () => undefined;
  const node = new LocalNode(
    { name: 'n1', clientPort: 1, peerPort: 2, fate: { kind: 'running' }, logOffset: 0 },
    {
      clusterFolder: folder,
      electionMs: () => electionMs,
      table: {
        intervalMs: 1000,
        list: () => Promise.resolve([entry]),
        look: () => Promise.resolve(new Map([[entry.pid, entry]])),
      },
      events: { changed: none, recordChanged: none, ended: none },
    },
  );
  electionMs = electionMsAtStart;
  node.adopt(entry, { name: 'n1', dataFolder, path: '/opt/etcd', executable: '/opt/etcd', runs: null });
  const kind = () => {
    node.observe({ row: undefined, lacksLeader: false, shutOut: null });
    return node.snapshot(false).state.kind;
  };
  return { node, kind, setClock: (hours: number) => vi.setSystemTime(Date.now() + hours * 3_600_000) };
}

it('a node that does not serve has had its time to start, although the clock was set back', () => {
  const { kind, setClock } = begun();
  expect(kind()).toBe('starting');
  setClock(-1);
  vi.advanceTimersByTime(600_000);
  expect(kind()).toBe('unhealthy');
});

it('a node still has its time to start when the clock was put forward', () => {
  const { kind, setClock } = begun();
  setClock(1);
  expect(kind()).toBe('starting');
});

it('a node has more time to start after its election timeout was raised', () => {
  const { kind } = begun(20_000);
  vi.advanceTimersByTime(44_000);
  expect(kind()).toBe('starting');
  vi.advanceTimersByTime(2000);
  expect(kind()).toBe('unhealthy');
});

it('a node is up since its process started, also after an alarm was disarmed', () => {
  for (const file of ['snap/db', 'wal/0.wal'].map((name) => join(dataFolder, 'member', name))) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
  }
  const { node } = begun();
  const seen = (errors: string[]) => {
    vi.advanceTimersByTime(60_000);
    node.observe({ row: answeredRow({ errors }), lacksLeader: false, shutOut: null });
    return node.snapshot(false).state;
  };
  const up = { kind: 'up', since: entry.startedAt };
  expect(seen([])).toMatchObject(up);
  expect(seen(['memberID:1 alarm:NOSPACE ']).kind).toBe('unhealthy');
  expect(seen([])).toMatchObject(up);
});
