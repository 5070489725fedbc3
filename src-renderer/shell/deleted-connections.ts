import { watch } from 'vue';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { showToast } from '../ui/overlays/toast';

/** Says when a connection was deleted or a snapshot closed, here or in another window, and what this window shows in its place. */
export function announceDeletedConnections(): void {
  const current = useConnection();
  watch(
    () => ({ all: current.connections, shown: current.ref }),
    (now, before) => {
      for (const { kind, ref, name } of before.all) {
        if (!current.isRemoved(ref)) continue;
        const isReplaced = now.shown !== null && isSameConnection(ref, before.shown);
        const text = isReplaced ? t('shell.deleted.instead', { name: current.name }) : undefined;
        const title = t(kind === 'snapshot' ? 'snapshots.closed' : 'shell.deleted.what', { name });
        showToast({ tone: isReplaced ? 'info' : 'ok', title, text });
      }
    },
  );
}
