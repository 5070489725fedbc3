import { toText } from '@shared/bytes';
import type { ReadyPlan } from '@shared/contract/changes';
import type { SiteChange, SiteState } from '@shared/contract/patterns';
import { bytesOf } from '@shared/escaped-text';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { shallowRef } from 'vue';
import { closeReview, openedReview } from '../../../changes/review';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import ConfigHistory from './ConfigHistory.vue';
import { useConfigEditor } from './editor';
import { reviewComparison } from './reviews';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({ useConnection: () => ({ isRemoved: () => false }) }));

enableAutoUnmount(afterEach);
beforeEach(() => void setActivePinia(createPinia()));
afterEach(closeReview);

const connection = { kind: 'remote', id: 'r' } as const;
const { changes, patterns } = fakeEngine;

/** Presses the review's button. Each setting has a row, which is checked or not. */
async function confirm(settings: Record<string, boolean>, changed = 1): Promise<void> {
  const rows = Object.entries(settings).map(([name, isChecked], index) => {
    const key = bytesOf(`config/${name}`);
    return { index, kind: 'changed' as const, key, from: null, isChecked, before: null, after: null };
  });
  const place = { version: 1, dropped: 0 };
  async function* signals() {
    yield await Promise.resolve({ ...place, view: 'v', length: rows.length });
  }
  changes.rows.open.mockResolvedValue(signals() as never);
  changes.rows.rows.mockResolvedValue({ ...place, from: 0, rows });
  await openedReview.value?.instead?.run({ plan: 'p', checked: { new: 0, changed } } as ReadyPlan);
  await flushPromises();
}

async function rollBack(entries: SiteState['entries'], keys: SiteChange['keys']) {
  const state = shallowRef(sampleSite(entries, [{ revision: '3', at: 0, isSum: false, keys }]));
  const editor = useConfigEditor(connection, 'config/', () => state.value);
  const list = mount(ConfigHistory, { props: { editor, history: state.value.history } });
  await list.get('button').trigger('click');
  return { editor, state, list };
}

const spoilt = (name: string, lease: string | null = null) =>
  sampleEntry({ name, value: 'bad', modRevision: '3', lease });
const spoiling = (name: string) => ({ name, service: '', before: 'good', after: 'bad' });

it('a rollback first shows what it writes, and sends the checked settings through the schema', async () => {
  patterns.change.mockResolvedValue({ kind: 'saved', revision: '4' });
  const { list } = await rollBack([spoilt('a'), spoilt('b')], [spoiling('a'), spoiling('b')]);
  await list.setProps({ history: [] });
  expect(openedReview.value?.request).toMatchObject({
    edits: ['a', 'b'].map((name) => ({
      key: bytesOf(`config/${name}`),
      value: bytesOf('good'),
      modRevision: '3',
    })),
  });
  await confirm({ a: false, b: true });
  expect(patterns.change.mock.lastCall?.[0].edits).toMatchObject([
    { name: 'b', value: 'good', modRevision: '3' },
  ]);
});

it('a rollback is refused when its key has another value at the same revision, after a restore', async () => {
  const { editor, state } = await rollBack([spoilt('a')], [spoiling('a')]);
  state.value = sampleSite([{ ...spoilt('a'), value: 'other' }]);
  await confirm({ a: true });
  expect(editor.refusal).toEqual({ kind: 'conflict' });
});

it.each([
  ['1f', null, 'a goes back on its earlier lease'],
  [null, '1f', 'a loses its lease'],
  [undefined, '1f', 'a keeps its lease'],
])('a rollback to the lease %s from %s says that %s', async (earlier, lease, text) => {
  await rollBack([spoilt('a', lease)], [{ ...spoiling('a'), lease: earlier }]);
  expect(openedReview.value?.notes).toEqual([expect.stringContaining(text)]);
});

function compare() {
  const editor = useConfigEditor(connection, 'config/', () => sampleSite([spoilt('gone'), spoilt('mine')]));
  reviewComparison(editor, { connection, prefix: 'other/' });
  return editor;
}

it('a comparison leaves out the schema and the trial', () => {
  compare();
  const keys = ['other/$schema', 'other/$canary'].map(bytesOf);
  expect(openedReview.value?.request).toMatchObject({ source: { selection: { except: { keys } } } });
});

it('a comparison only edits the form, and keeps a secret hidden there', async () => {
  const editor = compare();
  const secret = { value: bytesOf('hunter2'), lease: null, masked: '…' };
  changes.values
    .mockResolvedValueOnce({ key: bytesOf('config/gone'), before: null, after: null })
    .mockResolvedValueOnce({ key: bytesOf('config/password'), before: null, after: secret });
  await confirm({ gone: true, mine: false, password: true });
  expect(editor.drafts).toMatchObject([
    { name: 'gone', value: null },
    { name: 'password', value: toText(secret.value) },
  ]);
  expect(editor.briefly('hunter2')).toBe('…');
});

it('a comparison takes nothing from a prefix that is too large for a configuration', async () => {
  const editor = compare();
  await confirm({ a: true }, 1001);
  expect(editor.drafts).toEqual([]);
});
