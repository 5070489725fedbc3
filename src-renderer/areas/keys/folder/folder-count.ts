import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, type ComputedRef } from 'vue';
import { t } from '../../../i18n/text';
import { useStoppedCluster } from '../../../members/stopped';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import { formatNumber } from '../../../words/format';

interface FolderCount {
  /** null until all keys are listed. */
  readonly keys: ComputedRef<number | null>;
  readonly text: ComputedRef<string>;
}

/** How many keys a folder has. It comes from the same list as the tree and the table, so the three always agree. */
export function useFolderCount(connection: ConnectionRef, prefix: Uint8Array): FolderCount {
  const stopped = useStoppedCluster();
  const { state: status } = useLiveOf(
    () => connection,
    (to, signal) => engine.keys.status({ connection: to }, { signal }),
  );
  const { state: listed } = useLiveOf(
    () => connection,
    (to, signal) => engine.keys.listedCount({ connection: to, prefix }, { signal }),
  );
  const keys = computed(() => {
    const phase = status.value?.phase.kind ?? 'loading';
    return phase === 'loading' || phase === 'failed' ? null : listed.value;
  });
  const text = computed(() => {
    const [now, count] = [status.value, keys.value];
    if (!now?.revision || count === null) {
      if (stopped.value) return t('keys.folder.stopped', { cluster: stopped.value.name });
      return t(now?.phase.kind === 'failed' ? 'keys.folder.notCounted' : 'keys.folder.counting');
    }
    const n = formatNumber(count);
    if (now.phase.kind !== 'live')
      return t('keys.folder.countAt', { n, revision: formatNumber(now.revision) }, count);
    if (now.scope.kind === 'granted') return t('keys.folder.readable', { n }, count);
    return count === 0 ? t('keys.folder.none') : t('keys.folder.count', { n }, count);
  });
  return { keys, text };
}
