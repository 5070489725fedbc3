import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isRunning } from '@shared/local/running';
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { usePendingActions } from '../../actions/pending-actions';
import { useConnection } from '../../connection/current';
import { useConnectionDialog } from '../../connection/dialog';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import { copyAnnounced } from '../../words/announce';

/** The workload of the window's connection. */
export const useWorkload = defineStore('workload', () => {
  const connection = useConnection();
  const { run: act, busy } = usePendingActions();
  const feed = useLiveOf(
    () => connection.ref,
    (to, signal) => engine.workload.watch({ connection: to }, { signal }),
  );
  /** The one that runs, or the last one. */
  const run = computed(() => feed.state.value?.run ?? null);

  /** Whether the dialog is open. */
  const asking = useConnectionDialog();

  const on = (name: string, action: (to: { connection: ConnectionRef }) => Promise<unknown>) => {
    const to = connection.ref;
    if (to) void act(`workload ${name}`, () => action({ connection: to }));
  };

  return {
    run,
    isUnderWay: computed(() => run.value !== null && run.value.phase.kind !== 'ended'),
    /** Whether there is a cluster that could take one. */
    isPossible: computed(() =>
      connection.cluster ? isRunning(connection.cluster) : connection.remote !== null,
    ),
    asking,
    stop: () => on('stop', (to) => engine.workload.stop(to)),
    isStopping: computed(() => busy('workload stop')),
    dismiss: () => on('dismiss', (to) => engine.workload.dismiss(to)),
    copyHistory: () => copyAnnounced(run.value?.history ?? '', t('workload.historyCopied')),
  };
});
