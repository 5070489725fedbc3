import { mount } from '@vue/test-utils';
import { expect, it } from 'vitest';
import DrillNotes from './DrillNotes.vue';

it('a read names the node that was asked', () => {
  const read = { kind: 'read', node: 'n2', running: 1, linearizable: false, serializable: true } as const;
  expect(mount(DrillNotes, { props: { notes: [read] } }).text()).toBe(
    'At n2, with 1 running: a linearizable read fails, a serializable one works',
  );
});
