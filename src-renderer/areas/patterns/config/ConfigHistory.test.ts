import { PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { CANARY, SCHEMA } from '@shared/patterns/config';
import { mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import ConfigHistory from './ConfigHistory.vue';
import { useConfigEditor } from './editor';

vi.mock('../../../rpc/engine', () => ({ engine: {} }));
vi.mock('../../../connection/current', () => ({ useConnection: () => ({ isRemoved: () => false }) }));

it.each([
  ['a deleted key that had a lease may come back without it', 'config/', '7b', true],
  ['nothing about leases for a key that had none', 'config/', null, false],
  ['nothing about leases in a playground, whose keys get its lease', PLAYGROUND_PREFIX, '7b', false],
])('the history says %s', (_what, prefix, lease, isSaid) => {
  setActivePinia(createPinia());
  const keys = [{ name: 'a', service: '', before: '1', after: null, lease }];
  const state = sampleSite([], [{ revision: '3', at: 0, isSum: false, keys }]);
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, prefix, () => state);
  const list = mount(ConfigHistory, { props: { editor, history: state.history } });
  expect(list.get('button').text()).toBe('Roll back');
  expect(list.text().includes('without a lease')).toBe(isSaid);
});

it('the history does not look empty while its last change is being read', async () => {
  setActivePinia(createPinia());
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => sampleSite([]));
  const list = mount(ConfigHistory, { props: { editor, history: [], isRecalling: true } });
  expect(list.text()).toBe('Looking for the last change from before you opened this…');
  await list.setProps({ isRecalling: false });
  expect(list.text()).toBe('Changes appear here while you watch.');
});

it('an earlier change that added a setting can be rolled back, unless it was the first', () => {
  setActivePinia(createPinia());
  const revisions = ['3', '2'];
  const state = sampleSite(
    revisions.map((revision) => sampleEntry({ name: revision, value: 'on', createRevision: revision })),
    revisions.map((revision) => ({
      revision,
      at: null,
      isSum: false,
      keys: [{ name: revision, service: '', before: null, after: 'on' }],
    })),
  );
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
  const list = mount(ConfigHistory, { props: { editor, history: state.history } });
  expect(list.findAll('li').map((row) => row.find('button').exists())).toEqual([true, false]);
});

it.each([
  [null, true],
  [0, false],
])(
  'a change of only a lease is named, and a change at %s says whether others may be missing',
  (at, isSaid) => {
    setActivePinia(createPinia());
    const keys = [{ name: 'port', service: '', before: '1', after: '1', lease: null }];
    const state = sampleSite(
      [sampleEntry({ name: 'port', value: '1', lease: '1f' })],
      [{ revision: '3', at, keys }],
    );
    const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
    const list = mount(ConfigHistory, { props: { editor, history: state.history } });
    expect(list.text()).toContain('port: its lease changed');
    expect(list.text().includes('may be missing')).toBe(isSaid);
  },
);

it.each([CANARY, SCHEMA])('a new lease on %s is not shown as a new trial or schema', (name) => {
  setActivePinia(createPinia());
  const keys = [{ name, service: '', before: '{}', after: '{}', lease: null }];
  const state = sampleSite([], [{ revision: '3', at: 0, keys }]);
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
  const list = mount(ConfigHistory, { props: { editor, history: state.history } });
  expect(list.text()).toContain('its lease changed');
});

it('a change whose key has changed since keeps its button, and says why it cannot be rolled back', () => {
  setActivePinia(createPinia());
  const keys = [{ name: 'port', service: '', before: '1', after: '2' }];
  const state = sampleSite([sampleEntry({ name: 'port', value: '3' })], [{ revision: '3', at: 0, keys }]);
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
  const list = mount(ConfigHistory, { props: { editor, history: state.history } });
  expect(list.get('button').attributes()).toHaveProperty('disabled');
  expect(list.text()).toContain('It cannot be rolled back, because port has changed since.');
});
