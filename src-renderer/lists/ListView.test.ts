import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { defineComponent, h, ref } from 'vue';
import type { Settings } from '@shared/contract/settings';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { fakeLive } from '../rpc/fake-live.fixture';
import type { copyText } from '../ui/clipboard';
import { toasts } from '../ui/overlays/toast';
import { useColumns } from './columns';
import ListView from './ListView.vue';

const clipboard = vi.hoisted(() => vi.fn<typeof copyText>());
vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);
vi.mock('../ui/clipboard', () => ({ copyText: clipboard }));
const settings = fakeLive(fakeEngine.settings.watch);
const defaults: Settings = {
  theme: 'system',
  interfaceSize: 100,
  etcdPaths: [],
  mirror: '',
  refreshMs: 1000,
  columns: {},
  tour: 'done',
};

/** What a browser would measure: room for ten rows of 20 px. */
class Observer implements ResizeObserver {
  constructor(private readonly told: ResizeObserverCallback) {}
  observe(target: Element): void {
    this.told([{ target } as ResizeObserverEntry], this);
  }
  unobserve(): void {}
  disconnect(): void {}
}

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  clipboard.mockReset().mockResolvedValue(true);
  settings.state.value = { ...defaults, problem: null };
  vi.stubGlobal('ResizeObserver', Observer);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(200);
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(600);
});
afterEach(async () => {
  // A menu that has closed returns the focus in a timer, which would close the next test's menu.
  await new Promise((resolve) => setTimeout(resolve));
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const fruits = ['apple', 'banana', 'cherry', 'date'];

/** A list of fruits with two columns; the rows after the second are not loaded. */
function show(props: object = {}) {
  const copyRow = vi.fn();
  const typed = vi.fn();
  const list = {
    length: ref(fruits.length),
    dropped: ref(0),
    row: (index: number) => fruits.slice(0, 2)[index],
    peek: (index: number) => fruits.slice(0, 2)[index],
    read: (from: number, to: number) => Promise.resolve(fruits.slice(from, to)),
  };
  const owner = defineComponent(() => {
    const columns = useColumns('fruits', () => [
      { id: 'name', title: 'Name', width: 100, names: true, sorts: true },
      { id: 'letters', title: 'Letters', width: 60, figures: true },
    ]);
    const cellOf = (row: string, column: string) =>
      column === 'name' ? { text: row } : { text: `${row.length}`, value: row.length };
    return () =>
      h(
        ListView<string, string>,
        { list, label: 'Fruits', columns, cellOf, copyRow, rowHeight: 20, onType: typed, ...props },
        { row: ({ row }: { row: string | undefined }) => row },
      );
  });
  const view = mount(owner, { attachTo: document.body });
  const listbox = view.get('[role=listbox]');
  const press = async (...keys: string[]) => {
    for (const key of keys) await listbox.trigger('keydown', { key, shiftKey: key.startsWith('Arrow') });
  };
  const copy = async () => {
    await listbox.trigger('copy');
    await flushPromises();
  };
  return { view, list, listbox, press, copy, copyRow, typed };
}

it('a single row is copied as its list says', async () => {
  const { press, copy, copyRow } = show();
  await press('Home');
  await copy();
  expect(copyRow).toHaveBeenCalledWith('apple');
  expect(clipboard).not.toHaveBeenCalled();
});

it('several rows are copied as text, those that are not loaded, too', async () => {
  const { press, copy } = show();
  await press('Home', 'ArrowDown', 'ArrowDown');
  await copy();
  expect(clipboard).toHaveBeenCalledWith(
    'Name    Letters\napple         5\nbanana        6\ncherry        6',
  );
  expect(toasts.value.at(-1)?.title).toBe('3 rows copied as shown');
});

it('a selection that the owner keeps is what is copied, and has its own menu', async () => {
  const picked = {
    isEmpty: () => false,
    has: (index: number) => index === 1,
    menu: () => [{ kind: 'item', id: 'eat', label: 'Eat 2 fruits', run: vi.fn() }],
    read: () => Promise.resolve(['banana', 'date']),
  };
  const { view, copy } = show({ picked });
  await copy();
  expect(clipboard).toHaveBeenCalledWith('Name    Letters\nbanana        6\ndate          4');
  await view.get('[data-index="1"]').trigger('contextmenu');
  await flushPromises();
  expect(document.querySelector('[role=menuitem]')?.textContent).toContain('Eat 2 fruits');
});

it('a menu copies its own row, not the selected one', async () => {
  const { view, press } = show();
  await press('Home');
  await view.get('[data-index="1"]').trigger('contextmenu');
  await flushPromises();
  document.querySelector<HTMLElement>('[role=menuitem]')?.click();
  await flushPromises();
  await expect.poll(() => clipboard.mock.calls).toEqual([['Name    Letters\nbanana        6']]);
});

it('a menu copies nothing when a deleted row has ended its selection', async () => {
  const { view, list, press } = show();
  await press('Home', 'ArrowDown');
  await view.get('[data-index="1"]').trigger('contextmenu');
  list.length.value--;
  await flushPromises();
  document.querySelector<HTMLElement>('[role=menuitem]')?.click();
  await expect.poll(() => toasts.value.at(-1)?.title).toContain('the list changed');
  expect(clipboard).not.toHaveBeenCalled();
});

it('rows that were selected with Shift and a click are copied, not their text', async () => {
  const { view, listbox, press, copy } = show();
  await press('Home');
  document.getSelection()?.selectAllChildren(listbox.element);
  await view.get('[data-index="1"]').trigger('click', { shiftKey: true });
  await copy();
  expect(toasts.value.at(-1)?.title).toBe('2 rows copied as shown');
});

it('Ctrl+A selects all rows, and an arrow key one again', async () => {
  const { view, listbox, press } = show();
  const selected = () => view.findAll('[role=option][aria-selected=true]').length;
  await listbox.trigger('keydown', { key: 'a', ctrlKey: true });
  expect(selected()).toBe(4);
  await press('Home');
  expect(selected()).toBe(1);
});

it('a character that is typed goes to the search of the list', async () => {
  const { press, typed } = show();
  await press('x');
  expect(typed).toHaveBeenCalledOnce();
});

it('a width is kept for the next time once the user pauses', async () => {
  vi.useFakeTimers();
  fakeEngine.settings.update.mockResolvedValue(defaults);
  const { view } = show();
  const title = view.get('[aria-label="Sort by Name"]');
  await title.trigger('keydown', { key: 'ArrowRight', shiftKey: true });
  await title.trigger('keydown', { key: 'ArrowRight', shiftKey: true });
  expect(fakeEngine.settings.update).not.toHaveBeenCalled();
  vi.runAllTimers();
  vi.useRealTimers();
  const [[change] = []] = fakeEngine.settings.update.mock.calls;
  expect(change?.columns?.['fruits']?.widths).toHaveProperty('name');
});
