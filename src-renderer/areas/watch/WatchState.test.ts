import type { FailureValue } from '@shared/contract/base/failures';
import { mount } from '@vue/test-utils';
import { expect, it, onTestFinished, vi } from 'vitest';
import { effectScope } from 'vue';
import { provideRemedies } from '../../ui/remedy';
import { watchOf } from './watch.fixture';
import WatchState from './WatchState.vue';
import WatchTabs from './WatchTabs.vue';

it('a watch that was refused offers what helps, and a live one offers nothing', async () => {
  const run = vi.fn();
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  scope.run(() =>
    provideRemedies((failure) => (failure.code === 'AUTH_FAILED' ? { label: 'Sign in…', run } : null)),
  );
  const state = mount(WatchState, { props: { watch: watchOf('a'), stale: false } });
  expect(state.find('button').exists()).toBe(false);

  const failure = { code: 'AUTH_FAILED', data: { endpoint: 'http://a:1', user: 'ann' } } as const;
  await state.setProps({ watch: watchOf('a', { phase: { kind: 'failed', failure } }) });
  await state.get('button').trigger('click');
  expect(run).toHaveBeenCalledOnce();
});

it.each<[FailureValue, string, string]>([
  [{ code: 'PASSWORD_MISSING', data: { user: 'ann' } }, 'refused, retrying', 'refused'],
  [
    { code: 'ANSWER_TOO_LARGE', data: { endpoint: 'http://a:1', action: 'Watch', limitMib: 64 } },
    'stopped',
    'stopped',
  ],
])('a watch and its tab say whether it is tried again after %j', (failure, text, word) => {
  const watch = watchOf('a', { phase: { kind: 'failed', failure } });
  expect(
    mount(WatchState, { props: { watch, stale: false } })
      .get('[role=status]')
      .text(),
  ).toBe(text);
  const tabs = mount(WatchTabs, { props: { watches: [watch], current: 'a', panel: 'log', stale: false } });
  expect(tabs.get('[role=tab]').text()).toContain(word);
});
