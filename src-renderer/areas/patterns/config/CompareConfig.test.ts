import { DOMWrapper, enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { useConnection } from '../../../connection/current';
import { sampleCluster, up } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import CompareConfig from './CompareConfig.vue';
import { useConfigEditor } from './editor';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);

const { state: local } = fakeLive(fakeEngine.local.watch);
const { state: theirs } = fakeLive(fakeEngine.patterns.watch);
fakeLive(fakeEngine.connections.watch);
enableAutoUnmount(afterEach);

const siteOf = (value: string) =>
  sampleSite(Array.from({ length: 100 }, (_, index) => sampleEntry({ name: `k${index}`, value })));

async function compare(letters: string, isStale = false, here = `!${letters.repeat(150)}`): Promise<void> {
  setActivePinia(createPinia());
  local.value = { clusters: [sampleCluster([up])], unreadable: [] };
  theirs.value = siteOf(letters.repeat(150));
  const ours = siteOf(here);
  useConnection();
  await flushPromises();
  const editor = useConfigEditor({ kind: 'local', cluster: 'c1' }, 'config/', () => ours);
  await mount(CompareConfig, { props: { editor, isStale } }).get('button').trigger('click');
  await flushPromises();
  document.querySelector('form')?.dispatchEvent(new Event('submit'));
  await flushPromises();
}

it.each([
  ['shortens many values that are slow to lay out', 'a\u0628', 101],
  ['shows as many values in ASCII whole', 'ab', 300],
])('a comparison %s', async (_what, letters, length) => {
  await compare(letters);
  const cells = [...document.querySelectorAll('tbody td:nth-child(3)')];
  expect(cells.map((cell) => cell.textContent.trim().length)).toEqual(Array(100).fill(length));
});

it('a result is not shown under another prefix', async () => {
  await compare('a');
  expect(document.querySelector('table')).not.toBeNull();
  await new DOMWrapper(document.body).get('form input').setValue('other/');
  expect(document.querySelector('table')).toBeNull();
});

it.each([true, false])('a comparison warns while this side is stale: %s', async (isStale) => {
  await compare('a', isStale);
  expect(document.body.textContent.includes('may be out of date')).toBe(isStale);
});

it('long values that differ at their ends show the difference', async () => {
  await compare('abcd', false, 'abcd'.repeat(151));
  const [, here, there] = [...document.querySelectorAll('tbody td')].map((cell) => cell.textContent.trim());
  expect(here).toBe(`${there}abcd`);
});
