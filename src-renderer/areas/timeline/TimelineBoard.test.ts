import { enableAutoUnmount, shallowMount } from '@vue/test-utils';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { effectScope, nextTick } from 'vue';
import { answerAlways, fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import TimelineBoard from './TimelineBoard.vue';
import { useTimeline } from './use-timeline';

const { known } = fakeList(fakeEngine.timeline);
answerAlways(fakeEngine.timeline.story, () => Promise.resolve(null));

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/list', async () => (await import('../../rpc/fake-list.fixture')).listModule);

enableAutoUnmount(afterEach);

it('a recording that is still being read says so, and counts no events', async () => {
  known.value = false;
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const timeline = scope.run(() => useTimeline({ kind: 'recording', id: 'a' }, { from: 1, to: 9 }));
  if (!timeline) throw new Error('The scope has ended.');
  const board = shallowMount(TimelineBoard, {
    props: { timeline, name: 'demo', hasLogs: false },
    global: { stubs: { UiListCount: false } },
  });
  expect(board.text()).toBe('Opening the recording…');
  known.value = true;
  await nextTick();
  expect(board.text()).toBe('0 events');
});
