import type { KeysStatus } from '@shared/contract/keys';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it } from 'vitest';
import TreeFooter from './TreeFooter.vue';

enableAutoUnmount(afterEach);
const bytes = (text: string) => new TextEncoder().encode(text);

it('tells the keyboard, and those who have it read out, what may be read and why it was reloaded', () => {
  const status: KeysStatus = {
    phase: { kind: 'live' },
    keys: 3,
    revision: '1204',
    scope: {
      kind: 'granted',
      user: 'ann',
      ranges: [
        { key: bytes('/app/'), rangeEnd: bytes('/app0') },
        { key: bytes('/one'), rangeEnd: bytes('') },
      ],
    },
    relisted: { kind: 'compacted', at: '2026-11-23T10:00:00.000Z', compactRevision: '1100' },
  };
  const wrapper = mount(TreeFooter, {
    props: { status, stale: false, stopped: false, held: false },
  });
  const stops = wrapper.findAll('[tabindex="0"]');
  expect(stops.map((each) => each.text()).slice(0, 2)).toEqual([
    '3 keys at revision 1,204, live',
    'Only what user ann can read: 2 ranges',
  ]);
  expect(stops[2]?.text()).toContain('Reloaded');
  const [live, granted, relisted] = stops.map((each) => each.attributes('aria-description'));
  expect(live).toContain('updated as keys change');
  expect(granted).toBe('/app/…\n/one');
  expect(relisted).toContain('before 1,100');
});

it.each([
  ['other-cluster', 'another cluster answers'],
  ['outage', 'after a lost connection'],
] as const)(
  'says why the keys were loaded again, rather than that the cluster went back: %s',
  (kind, why) => {
    const status: KeysStatus = {
      phase: { kind: 'live' },
      keys: 3,
      revision: '29',
      scope: { kind: 'all' },
      relisted: { kind, at: '2026-11-23T10:00:00.000Z' },
    };
    const wrapper = mount(TreeFooter, {
      props: { status, stale: false, stopped: false, held: false },
    });
    expect(wrapper.text()).toContain(why);
    expect(wrapper.text()).not.toContain('earlier state');
  },
);

it('claims no number of keys and no revision while none could be read, and says why', async () => {
  const failure = { code: 'AUTH_FAILED', data: { endpoint: 'http://a:1', user: 'ann' } } as const;
  const status: KeysStatus = {
    phase: { kind: 'failed', failure },
    keys: 0,
    revision: null,
    scope: { kind: 'all' },
    relisted: null,
  };
  const wrapper = mount(TreeFooter, {
    props: { status, stale: false, stopped: false, held: false },
  });
  expect(wrapper.text()).toContain('The keys could not be read. The name ');
  expect(wrapper.text()).not.toMatch(/\d+ keys|revision/);
  await wrapper.setProps({ stopped: true });
  expect(wrapper.text()).toBe('No keys are read while the cluster is stopped');
});

it('promises no reconnection to a cluster that is stopped', async () => {
  const status: KeysStatus = {
    phase: { kind: 'resuming', failure: null },
    keys: 3,
    revision: '12',
    scope: { kind: 'all' },
    relisted: null,
  };
  const wrapper = mount(TreeFooter, {
    props: { status, stale: false, stopped: false, held: false },
  });
  expect(wrapper.text()).toBe('3 keys as of revision 12, reconnecting…');
  await wrapper.setProps({ stopped: true });
  expect(wrapper.text()).toBe('3 keys as of revision 12');
});

it('promises no keys while the cluster has no quorum to read them', async () => {
  const status: KeysStatus = {
    phase: { kind: 'loading', loaded: 0, total: null },
    keys: 0,
    revision: null,
    scope: { kind: 'all' },
    relisted: null,
  };
  const wrapper = mount(TreeFooter, { props: { status, stale: false, stopped: false, held: true } });
  expect(wrapper.text()).toBe('No keys were read yet');
  expect(wrapper.find('[role="progressbar"]').exists()).toBe(false);
  await wrapper.setProps({ held: false });
  expect(wrapper.text()).toBe('Loading keys…');
});

it('does not say that the keys were reloaded when the listing failed', () => {
  const status: KeysStatus = {
    phase: { kind: 'failed', failure: { code: 'NO_LEADER', data: { endpoint: 'a' } } },
    keys: 3,
    revision: '29',
    scope: { kind: 'all' },
    relisted: { kind: 'other-cluster', at: '2026-11-23T10:00:00.000Z' },
  };
  const wrapper = mount(TreeFooter, { props: { status, stale: false, stopped: false, held: false } });
  expect(wrapper.text()).not.toContain('Reloaded');
});
