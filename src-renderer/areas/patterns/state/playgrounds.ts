import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ClientAction, ClientRole, Pattern } from '@shared/contract/playground';
import { defineStore } from 'pinia';
import * as v from 'valibot';
import { computed, reactive, watch } from 'vue';
import { usePendingActions } from '../../../actions/pending-actions';
import { useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import { keptOverReload } from '../../../navigation/kept';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import { showToast } from '../../../ui/overlays/toast';

type Call = (to: { connection: ConnectionRef; pattern: Pattern }) => Promise<unknown>;

/** The playgrounds that run on the window's connection. */
export const usePlaygrounds = defineStore('patterns.playgrounds', () => {
  const connection = useConnection();
  const { run, busy } = usePendingActions();
  const feed = useLiveOf(
    () => connection.ref,
    (to, signal) => engine.patterns.playgrounds({ connection: to }, { signal }),
  );
  const state = computed(() => (feed.stale.value ? null : feed.state.value));
  const all = computed(() => state.value?.running ?? []);
  const nameOf = (pattern: Pattern, what: string) => JSON.stringify([connection.ref, pattern, what]);
  const on = async (pattern: Pattern, what: string, call: Call) => {
    const to = connection.ref;
    if (to) await run(nameOf(pattern, what), () => call({ connection: to, pattern }));
  };
  const kept = keptOverReload('patterns.lessons', v.record(v.string(), v.string()), {});
  const lessons = reactive(new Map(Object.entries(kept.value)));
  watch(lessons, () => (kept.value = Object.fromEntries(lessons)));

  return {
    all,
    of: (pattern: Pattern) => all.value.find((each) => each.pattern === pattern) ?? null,
    /** Whether it ended because the cluster went back or is another one. */
    isOutdated: (pattern: Pattern) => state.value?.outdated.includes(pattern) ?? false,
    /** The lesson that is open in each playground, by its prefix. */
    lessons,
    isBusy: (pattern: Pattern, what: 'start' | 'lesson') => busy(nameOf(pattern, what)),
    start: (pattern: Pattern) => on(pattern, 'start', (to) => engine.patterns.start(to)),
    stop: (pattern: Pattern) =>
      on(pattern, 'stop', async (to) => {
        if (!(await engine.patterns.stop(to))) showToast({ tone: 'warn', title: t('playground.keysLeft') });
      }),
    add: (pattern: Pattern, role: ClientRole) =>
      on(pattern, 'add', (to) => engine.patterns.add({ ...to, role })),
    act: (pattern: Pattern, client: string, action: ClientAction) =>
      on(pattern, client, (to) => engine.patterns.act({ ...to, client, action })),
    /** A lesson begins with all clients, whatever the lessons before have done to them. */
    teach: (pattern: Pattern, lesson: Call) =>
      on(pattern, 'lesson', (to) => engine.patterns.restore(to).then(() => lesson(to))),
    fence: (pattern: Pattern, checksTokens: boolean) =>
      on(pattern, 'fence', (to) => engine.patterns.fence({ ...to, checksTokens })),
  };
});
