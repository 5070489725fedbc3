import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import type { TourStep } from '@shared/contract/settings';
import { afterEach, expect, it, vi } from 'vitest';
import { effectScope, reactive } from 'vue';
import { registerCommands } from '../actions/commands';
import { sampleCluster, sampleMembers } from '../members/sample';
import { openArea } from '../navigation/shown-area';
import TourTip from './TourTip.vue';

const settings = reactive<{ state: { tour: TourStep }; update: (part: { tour: TourStep }) => void }>({
  state: { tour: 'kill' },
  update: (part) => Object.assign(settings.state, part),
});
vi.mock('../settings/settings', () => ({ useSettings: () => settings }));
vi.mock('../connection/current', () => ({ useConnection: () => ({ cluster: sampleCluster() }) }));
vi.mock('../members/members', () => ({ useMembers: () => ({ state: sampleMembers() }) }));

enableAutoUnmount(afterEach);
const scope = effectScope();
afterEach(() => scope.stop());

it('"Do it" opens the area and starts a watch there, and the next tip follows', async () => {
  const run: string[] = [];
  const command = (id: string, then = () => {}) => ({
    id,
    title: id,
    run: () => (then(), void run.push(id)),
  });
  scope.run(() =>
    registerCommands([command('area.watch', () => openArea('watch')), command('watch.history')]),
  );
  settings.state.tour = 'watch';
  const tip = mount(TourTip);
  expect(tip.text()).toContain('watch all keys');
  await tip.findAll('button')[0]?.trigger('click');
  await flushPromises();
  expect(run).toEqual(['area.watch', 'watch.history']);
  expect(tip.text()).toContain('grant a lease');
});
