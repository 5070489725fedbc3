import { leaseText } from '@shared/lease-id';
import { watch } from 'vue';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import { showToast } from '../../ui/overlays/toast';

/** Announces a lease that can no longer be kept alive, whatever area and connection the window shows. */
export function announceEndedRenewals(): void {
  const { state } = useLive((signal) => engine.leases.endedRenewals({}, { signal }));
  watch(state, (now, before) => {
    if (!now?.latest || !before || now.count <= before.count) return;
    const { id, failure } = now.latest;
    const n = now.count - before.count;
    showToast({
      tone: 'warn',
      title: t('leases.ended.toast', { id: leaseText(id), n }, n),
      text: failureText(failure).what,
    });
  });
}
