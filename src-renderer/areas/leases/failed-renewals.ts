import { leaseText } from '@shared/lease-id';
import { watch } from 'vue';
import { useConnection } from '../../connection/current';
import { failureSentence, failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import { showToast } from '../../ui/overlays/toast';

/** Announces a lease whose renewals fail or have ended, whatever area and connection the window shows. */
export function announceFailedRenewals(): void {
  const current = useConnection();
  const { state } = useLive((signal) => engine.leases.failedRenewals({}, { signal }));
  watch(state, (now, before) => {
    if (!now || !before) return;
    for (const kind of ['trying', 'ended'] as const) {
      const { count, latest } = now[kind];
      const n = count - before[kind].count;
      if (!latest || n <= 0) continue;
      const named = { id: leaseText(latest.id), connection: current.find(latest.connection)?.name ?? '', n };
      // While Quorate is still trying, the next step can save the lease.
      const text = kind === 'trying' ? failureSentence(latest.failure) : failureText(latest.failure).what;
      showToast({ tone: 'warn', title: t(`leases.renewals.${kind}`, named, n), text });
    }
  });
}
