import type { CommandRow } from '@shared/contract/etcdctl';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { nextTick } from 'vue';
import { toasts } from '../../ui/overlays/toast';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { firstRows } from '../../lists/first-rows.fixture';
import { fakeEngine, fakeInfo, sampleInfo } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import EtcdctlPanel from './EtcdctlPanel.vue';

const connection = { kind: 'local', cluster: 'c1' } as const;
const shown: StorePart<typeof useConnection, 'ref'> = { ref: connection };
const { rows, asked } = fakeList(fakeEngine.etcdctl);
fakeLive(fakeEngine.settings.watch);
const remotes = { connections: [{ id: 'prod', endpoints: ['http://b:1', 'http://c:1'] }] };
const typed = vi.fn((to: unknown, text: string) => Promise.resolve(to !== null && text !== ''));
const copied = vi.fn((text: string) => Promise.resolve(text !== ''));
const dock = { show: vi.fn() };

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));
vi.mock('../../navigation/terminal-input', () => ({
  typeIntoTerminal: (to: unknown, text: string) => typed(to, text),
}));
vi.mock('../../connection/remotes', () => ({ useRemotes: () => remotes }));
vi.mock('../../navigation/dock', () => ({ useDock: () => dock }));
vi.mock('../../ui/clipboard', () => ({ copyText: (text: string) => copied(text) }));

const stubs = { UiVirtualList: firstRows };

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  vi.clearAllMocks();
  fakeInfo.value = sampleInfo;
  fakeEngine.etcdctl.line.mockImplementation(({ seq }) => Promise.resolve({ line: `etcdctl put k v${seq}` }));
  rows.value = [row(0), row(1, { failure: { code: 'KEY_EMPTY', data: {} } }), row(2, { caveat: 'nul' })];
});

function row(seq: number, more: Partial<CommandRow> = {}): CommandRow {
  const start = `etcdctl put k v${seq}`;
  const at = '2026-11-23T10:00:00.000Z';
  return {
    seq,
    at,
    connection,
    area: 'keys',
    start,
    length: start.length,
    caveat: null,
    failure: null,
    ...more,
  };
}

async function show() {
  const wrapper = mount(EtcdctlPanel, { global: { stubs } });
  await flushPromises();
  const lines = () => wrapper.findAll('[role="option"]');
  const button = (at: number, label: string) => lines()[at]?.find(`button[aria-label="${label}"]`);
  return { wrapper, lines, button };
}

describe('the command log', () => {
  it('shows each command and its outcome', async () => {
    const { lines } = await show();
    expect(lines().map((line) => line.find('[role="img"]').attributes('aria-label'))).toEqual([
      'Succeeded',
      expect.stringMatching(/^Failed: /),
      'Succeeded',
    ]);
    expect(lines()[0]?.text()).toContain('etcdctl put k v0');
  });

  it('does not mark a write as failed when it may have taken effect', async () => {
    const data = { endpoint: 'a', action: 'Put', because: [] };
    rows.value = [row(0, { failure: { code: 'OUTCOME_UNKNOWN', data } })];
    const { lines } = await show();
    expect(lines()[0]?.get('[role="img"]').attributes('aria-label')).toMatch(/^It is not known/);
  });

  it('says that a cancelled deletion has done a part of its work', async () => {
    rows.value = [row(0, { failure: { code: 'CANCELLED', data: { action: 'removePrefix' } } })];
    const { lines } = await show();
    expect(lines()[0]?.get('[role="img"]').attributes('aria-label')).toBe('Stopped before it had finished');
  });

  it('tells keyboard users why the command in the active row failed', async () => {
    const { lines } = await show();
    const outcome = () => lines()[1]?.get('[aria-label^="Failed: "]');
    expect(outcome()?.attributes('tabindex')).toBeUndefined();
    await lines()[1]?.trigger('click');
    expect(outcome()?.attributes('tabindex')).toBe('0');
    expect(lines()[0]?.get('[role="img"]').attributes('tabindex')).toBeUndefined();
  });

  it('copies the whole line', async () => {
    const { button } = await show();
    await button(1, 'Copy command')?.trigger('click');
    await flushPromises();
    expect(copied).toHaveBeenCalledWith('etcdctl put k v1');
  });

  it('types a command into a terminal of its connection and shows that terminal', async () => {
    const { button } = await show();
    await button(0, 'Type it in a new terminal, without pressing Enter')?.trigger('click');
    await flushPromises();
    expect(typed).toHaveBeenCalledWith(connection, 'etcdctl put k v0');
    expect(dock.show).toHaveBeenCalledWith('terminal');
  });

  it('offers no typing for commands that no shell can run, or without a terminal', async () => {
    const { button, lines } = await show();
    expect(button(2, 'Type it in a new terminal, without pressing Enter')?.exists()).toBe(false);
    expect(lines()[2]?.text()).toContain('cannot be run');
    fakeInfo.value = { ...sampleInfo, terminal: false };
    await nextTick();
    expect(button(0, 'The terminal is off')?.attributes('disabled')).toBeDefined();
  });

  it('marks a line that deletes more than Quorate did, and does not type it', async () => {
    rows.value = [row(0, { caveat: 'keptNewer' })];
    const { lines } = await show();
    expect(lines()[0]?.text()).toContain('deletes newer keys too');
    await lines()[0]?.trigger('dblclick');
    await flushPromises();
    expect(typed).not.toHaveBeenCalled();
  });

  it('marks a command that ran on endpoints which its connection no longer has, and does not type it', async () => {
    const connection = { kind: 'remote', id: 'prod' } as const;
    rows.value = ['http://a:1', 'http://b:1'].map((url, seq) => row(seq, { connection, endpoints: [url] }));
    const { lines } = await show();
    expect(lines().map((line) => line.text().includes('old endpoints'))).toEqual([true, false]);
    await lines()[0]?.trigger('dblclick');
    await flushPromises();
    expect(toasts.value.at(-1)?.title).toMatch(/^This ran on http:\/\/a:1\./);
    expect(typed).not.toHaveBeenCalled();
  });

  it('Enter and a double click type only what the button would, and otherwise say why', async () => {
    rows.value = [row(0, { caveat: 'nul' }), row(1, { length: 20_000 }), row(2)];
    const { lines } = await show();
    const choose = async (at: number) => {
      await lines()[at]?.trigger('dblclick');
      await flushPromises();
      return toasts.value.at(-1)?.title;
    };
    expect(await choose(0)).toContain('no shell can run this line');
    expect(await choose(1)).toBe('Too long to type; copy it instead');
    fakeInfo.value = { ...sampleInfo, terminal: false };
    expect(await choose(2)).toBe('The terminal is off');
    expect(typed).not.toHaveBeenCalled();
    fakeInfo.value = sampleInfo;
    await choose(2);
    expect(typed).toHaveBeenCalledWith(connection, 'etcdctl put k v2');
  });

  it.each([
    ['letters', 'a'.repeat(1024)],
    ['fewer letters of three bytes each', '中'.repeat(342)],
  ])('copies a line that a terminal can cut, but does not type it: %s', async (_, key) => {
    const line = `etcdctl get '${key}'`;
    fakeEngine.etcdctl.line.mockResolvedValue({ line });
    rows.value = [row(0, { length: line.length })];
    const { button, lines } = await show();
    await lines()[0]?.trigger('dblclick');
    await flushPromises();
    expect(typed).not.toHaveBeenCalled();
    expect(toasts.value.at(-1)?.title).toBe('Too long to type; copy it instead');
    await button(0, 'Copy command')?.trigger('click');
    await flushPromises();
    expect(copied).toHaveBeenCalledWith(line);
  });

  it('asks the engine for one area, of this connection or of all', async () => {
    const { wrapper } = await show();
    expect(asked()).toEqual({ connection, area: null, search: '' });
    await wrapper.find('[role="radio"][value="keys"], button[value="keys"]').trigger('click');
    await wrapper
      .findAll('button')
      .find((each) => each.text() === 'All connections')
      ?.trigger('click');
    expect(asked()).toEqual({ connection: null, area: 'keys', search: '' });
  });

  it('explains itself while it is empty', async () => {
    rows.value = [];
    expect((await show()).wrapper.text()).toContain('No commands yet');
  });
});
