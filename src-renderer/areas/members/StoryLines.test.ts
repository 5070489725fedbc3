import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, test } from 'vitest';
import StoryLines from './StoryLines.vue';

enableAutoUnmount(afterEach);

test('the story stresses the duration, explains its terms, and reads as one sentence', () => {
  const text = 'n2 was killed at 21:24:14.6; n3 took over 1.5 s later (term 3)';
  const lines = [
    { icon: null, tone: '', text, strong: '1.5 s' },
    { icon: null, tone: '', text: '2 of 3 up' },
  ];
  const wrapper = mount(StoryLines, { props: { lines } });
  expect(wrapper.findAll('p').map((line) => line.text())).toEqual([text, '2 of 3 up']);
  expect(wrapper.findAll('b').map((bold) => bold.text())).toEqual(['1.5 s']);
  expect(wrapper.get('[role="term"]').attributes('data-hint')).toContain('The number of an election');
});
