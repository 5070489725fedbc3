import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { shallowReactive } from 'vue';
import { memberIds, sampleMembers, sampleRow, sampleStatus } from '../../../members/sample';
import StageAlarms from './StageAlarms.vue';

const members = shallowReactive({ state: sampleMembers() });
vi.mock('../../../members/members', () => ({ useMembers: () => members }));
enableAutoUnmount(afterEach);

const stateWith = (...errors: string[]) =>
  sampleMembers([0, 1, 2].map((index) => sampleRow(index, { status: sampleStatus(index, { errors }) })));

test('an audience sees an alarm once, and only while it is raised', async () => {
  members.state = stateWith(`memberID:${BigInt(`0x${memberIds[1]}`)} alarm:NOSPACE `);
  const stage = mount(StageAlarms);
  expect(stage.text()).toBe(
    'The cluster refuses writes, because a database reached its quota (alarm NOSPACE).',
  );
  members.state = stateWith();
  await flushPromises();
  expect(stage.text()).toBe('');
});
