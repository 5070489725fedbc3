import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it } from 'vitest';
import KeyMetadata from './KeyMetadata.vue';

enableAutoUnmount(afterEach);

function show(size: number | null, part: { lease?: string; gone?: boolean } = {}) {
  const of = {
    key: Uint8Array.of(97),
    value: Uint8Array.of(98),
    createRevision: '2',
    modRevision: '1204',
    version: '3',
    lease: part.lease ?? null,
  };
  return mount(KeyMetadata, {
    props: { of: size === null ? null : of, size, renewed: null, gone: part.gone ?? false },
    global: {
      stubs: {
        PlaceLink: { props: ['area', 'parts'], template: '<a :href="area + parts.lease"><slot /></a>' },
      },
    },
  });
}

it('explains its figures to the keyboard and to those who have it read out, in one place', () => {
  const wrapper = show(1);
  expect(wrapper.text()).toContain('1,204');
  const stops = wrapper.findAll('[tabindex="0"]');
  expect(stops).toHaveLength(1);
  expect(stops[0]?.attributes('aria-label')?.split('\n')).toEqual([
    'Created at revision: Every change in the cluster raises its revision by one. This one created the key.',
    'Modified at revision: The last change of this key. A save succeeds only if this is still the latest.',
    'Version: Number of writes since the key was created',
    'Lease: The key is deleted when this lease expires or is revoked',
    'Size: Size of the value in bytes',
  ]);
});

it('has nothing to explain of a key that is not there', () => {
  expect(show(null).find('[tabindex="0"]').exists()).toBe(false);
});

it('leads to the lease of a key, and does not show that of a deleted key as if it were still attached', () => {
  // etcd's API has it without the leading zero that etcdctl prints.
  const lease = '094d9e2a5b1c0c0a';
  const attached = show(1, { lease: lease.slice(1) });
  expect(attached.text()).toContain(`Lease${lease}`);
  expect(attached.get('a').attributes('href')).toBe(`leases${lease}`);
  expect(
    show(1, { lease: lease.slice(1), gone: true })
      .find('a')
      .exists(),
  ).toBe(false);
  expect(show(1, { lease: lease.slice(1), gone: true }).text()).toContain(`Leasenone (was ${lease})`);
});
