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

it('a refused watch offers Retry', async () => {
  const failure = { code: 'PERMISSION_DENIED', data: { user: 'ann', action: 'watch', key: null } } as const;
  const watch = watchOf('a', { phase: { kind: 'failed', failure } });
  const state = mount(WatchState, { props: { watch, stale: false } });
  expect(state.get('button').text()).toBe('Retry');
  await state.get('button').trigger('click');
  expect(state.emitted('retry')).toHaveLength(1);
});

it('a restored watch that has not reached its cluster does not promise to resume', () => {
  const phase = { kind: 'resuming', since: '2026-11-23T10:00:00.000Z', failure: null } as const;
  const state = mount(WatchState, { props: { watch: watchOf('a', { from: null, phase }), stale: false } });
  expect(state.text()).toBe('waiting for the cluster…');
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
