import type { KeyPreview } from '@shared/contract/contents';
import type { TreeRow } from '@shared/contract/keys';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { effectScope, ref, watchEffect } from 'vue';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { useValuePreviews } from './value-previews';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);

const { valuePreviews } = fakeEngine.keys.contents;
const status = fakeLive(fakeEngine.keys.status);
fakeLive(fakeEngine.values.schemas.bindings);
const rowOf = (byte: number): TreeRow => ({
  kind: 'key',
  path: Uint8Array.of(byte),
  label: Uint8Array.of(byte),
  depth: 0,
  count: 1,
  expanded: false,
});
const at = (modRevision: string): KeyPreview => ({
  preview: { steps: [], line: '', fact: null },
  fields: {},
  size: 0,
  modRevision,
  lease: null,
});
const asked = () =>
  valuePreviews.mock.calls.flatMap(([{ keys }]) => keys.map(({ key, known }) => [key[0], known]));

beforeEach(() => {
  vi.useFakeTimers();
  valuePreviews.mockResolvedValue([at('2')]);
});
afterEach(() => vi.useRealTimers());

/** A list with one row in view, and the revision that each drawing showed. */
function draw() {
  const [top, scope] = [ref(0), effectScope()];
  const drawn: (string | undefined)[] = [];
  scope.run(() => {
    const previews = useValuePreviews({ kind: 'local', cluster: 'c1' });
    watchEffect(() => drawn.push(previews.of(rowOf(top.value))?.modRevision));
  });
  onTestFinished(() => scope.stop());
  return { top, drawn };
}

it('reads nothing of the rows that scroll past', async () => {
  const { top } = draw();
  for (; top.value < 100; top.value++) await vi.advanceTimersByTimeAsync(16);
  await vi.runAllTimersAsync();
  expect(asked()).toEqual([[100, null]]);
});

it('reads a row again after a change, and is never blank in between', async () => {
  const { drawn } = draw();
  await vi.runAllTimersAsync();
  valuePreviews.mockResolvedValue([at('3')]);
  status.send({ phase: { kind: 'live' }, keys: 1, revision: '3', scope: { kind: 'all' }, relisted: null });
  await vi.runAllTimersAsync();
  expect(asked()).toEqual([
    [0, null],
    [0, '2'],
  ]);
  expect(drawn.join()).toMatch(/^(,2)+,3$/);
});

it('shows no old value in a live list when its row cannot be read again', async () => {
  const { drawn } = draw();
  await vi.runAllTimersAsync();
  const change = async (revision: string) => {
    status.send({ phase: { kind: 'live' }, keys: 1, revision, scope: { kind: 'all' }, relisted: null });
    await vi.runAllTimersAsync();
  };
  valuePreviews.mockRejectedValueOnce({ code: 'AUTH_FAILED', data: { user: 'alice' } });
  await change('3');
  expect(drawn.at(-1)).toBeUndefined();
  await change('4');
  expect(asked().at(-1)).toEqual([0, null]);
  expect(drawn.at(-1)).toBe('2');
});

it('keeps what it has shown while the list says that it is not live', async () => {
  const { drawn } = draw();
  await vi.runAllTimersAsync();
  valuePreviews.mockRejectedValueOnce({ code: 'NO_LEADER', data: { endpoint: '' } });
  const phase = { kind: 'resuming', failure: null } as const;
  status.send({ phase, keys: 1, revision: '2', scope: { kind: 'all' }, relisted: null });
  await vi.runAllTimersAsync();
  expect(asked()).toHaveLength(2);
  expect(drawn.at(-1)).toBe('2');
});

it('shows rows as they arrive, and leaves out the rest after a slow one until the user asks for them', async () => {
  valuePreviews.mockResolvedValueOnce([at('2')]).mockResolvedValueOnce(['slow']);
  const [rows, scope] = [[0, 1, 2].map(rowOf), effectScope()];
  onTestFinished(() => scope.stop());
  const previews = scope.run(() => useValuePreviews({ kind: 'local', cluster: 'c1' }));
  const shown = () => rows.map((row) => previews?.of(row)?.modRevision);
  scope.run(() => watchEffect(shown));
  await vi.runAllTimersAsync();
  expect(shown()).toEqual(['2', undefined, undefined]);
  expect([valuePreviews.mock.calls.length, previews?.skipped.size]).toEqual([2, 2]);

  previews?.loadSkipped();
  await vi.runAllTimersAsync();
  expect(shown()).toEqual(['2', '2', '2']);
  expect(valuePreviews.mock.lastCall?.[0].withinMs).toBeUndefined();
  expect(await previews?.read(rows)).toEqual(rows.map(() => at('2')));
});

it('reads every row in turn on a slow link, although the cluster keeps changing', async () => {
  valuePreviews.mockImplementation(() => new Promise((answer) => setTimeout(() => answer([at('2')]), 2000)));
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  scope.run(() => {
    const previews = useValuePreviews({ kind: 'local', cluster: 'c1' });
    watchEffect(() => [0, 1, 2].map(rowOf).map(previews.of));
  });
  for (let revision = 0; revision < 16; revision++) {
    status.send({
      phase: { kind: 'live' },
      keys: 3,
      revision: String(revision),
      scope: { kind: 'all' },
      relisted: null,
    });
    await vi.advanceTimersByTimeAsync(500);
  }
  expect(valuePreviews.mock.calls.map(([{ keys }]) => keys[0]?.key[0])).toEqual([0, 1, 2, 0]);
});
