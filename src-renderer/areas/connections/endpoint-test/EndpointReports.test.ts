import { mount } from '@vue/test-utils';
import { expect, it } from 'vitest';
import EndpointReports from './EndpointReports.vue';

it.each([
  { leaders: ['1', '2'], warns: true },
  { leaders: ['1', '1'], warns: false },
])('warns when members $leaders say they lead: $warns', ({ leaders, warns }) => {
  const leading = {
    kind: 'ok',
    version: null,
    clusterId: 'c1',
    memberName: null,
    leads: true,
    roundTripMs: 1,
  } as const;
  const reports = leaders.map((memberId, at) => ({
    endpoint: `http://e${at}:2379`,
    outcome: { ...leading, memberId },
  }));
  const text = mount(EndpointReports, { props: { reports, running: false } }).text();
  expect(text.includes('More than one member says it is the leader.')).toBe(warns);
  expect(text.includes('the same member ID')).toBe(!warns);
});
