import { fromText, toText } from '@shared/bytes';
import { flushPromises } from '@vue/test-utils';
import { createPinia, disposePinia, type Pinia, setActivePinia } from 'pinia';
import { effectScope } from 'vue';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { useConnection } from '../../../connection/current';
import { sampleCluster, up } from '../../../members/sample';
import { answerAlways, fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { useKeys } from '../view/store';
import { type KeyTreeWindow, useTree } from './tree';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../../rpc/list', () => ({
  useList: (area: { open: (query: unknown, options: object) => unknown }, query: () => unknown) => ({
    open: () => area.open(query(), {}),
  }),
}));

const { open, expandAll, toggle, collapseAll } = fakeEngine.keys.tree;
const never = new Promise<never>(() => undefined);
const { state: local } = fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
fakeLive(fakeEngine.keys.tree.summary);
let scope = effectScope();
let pinia: Pinia;
afterEach(() => {
  scope.stop();
  disposePinia(pinia);
});
beforeEach(async () => {
  setActivePinia((pinia = createPinia()));
  scope = effectScope();
  answerAlways(open, () => never);
  answerAlways(toggle, () => Promise.resolve());
  answerAlways(collapseAll, () => Promise.resolve());
  const clusters = ['c1', 'c2'].map((id) => sampleCluster([up], { id, name: id }));
  useConnection();
  local.value = { clusters, unreadable: [] };
  await flushPromises();
  useConnection().select({ kind: 'local', cluster: 'c1' });
});

const bytes = (text: string) => {
  const read = fromText(text);
  if (!read.ok) throw new Error(text);
  return read.bytes;
};
function show(): KeyTreeWindow {
  const tree = scope.run(useTree);
  if (!tree) throw new Error('no tree');
  (tree as unknown as { open: () => void }).open();
  return tree;
}
/** How the tree is opened the next time. */
function reopened() {
  show();
  const asked = open.mock.lastCall?.[0];
  const texts = (paths?: readonly Uint8Array[] | null) => (paths ? paths.map((each) => toText(each)) : paths);
  return { expanded: texts(asked?.expanded), but: texts(asked?.allExpandedBut) };
}

it('a tree that was expanded is expanded when it is opened again, except for what was collapsed since', async () => {
  expandAll.mockResolvedValue({ left: 0, opened: [] });
  const tree = show();
  await tree.expandAll(null);
  expect(reopened()).toEqual({ expanded: [], but: [] });
  await tree.toggle(bytes('/a/'), false);
  expect(reopened()).toEqual({ expanded: [], but: ['/a/'] });
  await tree.collapseAll(null);
  expect(reopened()).toEqual({ expanded: [], but: null });
});

it('what was expanded below a folder is expanded again, until it is collapsed', async () => {
  expandAll.mockResolvedValue({ left: 0, opened: [bytes('/a/b/'), bytes('/a/')] });
  const tree = show();
  await tree.expandAll(bytes('/a/'));
  await tree.toggle(bytes('/c/'), true);
  expect(reopened()).toEqual({ expanded: ['/', '/a/b/', '/a/', '/c/'], but: null });
  await tree.collapseAll(bytes('/a/'));
  expect(reopened()).toEqual({ expanded: ['/', '/c/'], but: null });
});

it('a search forgets nothing, and remembers nothing', async () => {
  expandAll.mockResolvedValue({ left: 0, opened: [] });
  const tree = show();
  await tree.expandAll(null);
  const view = useKeys().view;
  view?.search('x');
  await vi.waitFor(() => expect(view?.filter.value.length).toBe(1));
  await tree.collapseAll(null);
  expect(reopened().but).toBeUndefined();
  view?.search('');
  await vi.waitFor(() => expect(view?.filter.value.length).toBe(0));
  expect(reopened()).toEqual({ expanded: [], but: [] });
});
