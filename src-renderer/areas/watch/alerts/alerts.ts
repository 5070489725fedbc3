import type { FailureValue } from '@shared/contract/base/failures';
import type { AlertInfo } from '@shared/contract/watch-rules';
import { defineStore } from 'pinia';
import { watch } from 'vue';
import { useConnection } from '../../../connection/current';
import { failureSentence } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import { openPlace } from '../../../navigation/open-place';
import { engine } from '../../../rpc/engine';
import { useLive } from '../../../rpc/live';
import { showToast } from '../../../ui/overlays/toast';
import { chime, notify } from './signals';

/**
 * The alerts of all watches. Announces each one that fires or whose watch ends or has a gap, and each file that fails, whatever area and
 * connection the window shows.
 */
export const useAlerts = defineStore('watch-alerts', () => {
  const { state } = useLive((signal) => engine.watch.alerts({}, { signal }));
  const connections = useConnection();
  // An announcement names its connection.
  watch(
    () => (connections.ready ? state.value : null),
    (now, earlier) => {
      if (!now) return;
      // What fired before this window opened is no news. An alert that cannot fire is, as when a restart has lost a password.
      const before = earlier ?? {
        ...now,
        alerts: now.alerts.map((alert) => ({ ...alert, watchFailure: null })),
      };
      const known = new Map(before.alerts.map((alert) => [alert.id, alert]));
      const fresh = now.alerts.filter(({ id, fired }) => fired > (known.get(id)?.fired ?? 0));
      for (const alert of fresh) if (alert.last) announce(alert, firedBy(alert.last), `fired ${alert.fired}`);
      const announced = [...fresh];
      for (const alert of now.alerts) {
        const { id, watchFailure, gaps } = alert;
        const hasEnded = watchFailure !== null && !known.get(id)?.watchFailure;
        const hasGap = gaps > (known.get(id)?.gaps ?? 0);
        if (hasEnded) announce(alert, endedBy(watchFailure), 'ended', { stays: true });
        if (hasGap) announce(alert, t('watch.alert.gap'), `gap ${gaps}`, { stays: true });
        if (hasEnded || hasGap) announced.push(alert);
      }
      if (announced.some(({ rule }) => rule.sounds)) chime();
      for (const { path, failure } of now.failedFiles) {
        if (!before.failedFiles.some((each) => each.path === path))
          showToast({
            tone: 'warn',
            title: t('watch.file.failed'),
            text: failureSentence(failure),
            stays: true,
          });
      }
    },
  );
  return { of: (id: string) => state.value?.alerts.filter((alert) => alert.watch === id) ?? [] };
});

/** The change that fired an alert, in words. */
export function firedBy({ key, change }: NonNullable<AlertInfo['last']>): string {
  return t('watch.alert.firedBy', { key, change: t(`watch.changeWord.${change}`) });
}

/** Why an alert cannot fire, in words. */
export function endedBy(failure: FailureValue): string {
  return t('watch.alert.ended', { reason: failureSentence(failure) });
}

/** Windows that announce the same `occasion` of an alert show one notification. */
function announce(alert: AlertInfo, text: string, occasion: string, { stays = false } = {}): void {
  const { id, connection, rule } = alert;
  const title = t('watch.alert.titleIn', {
    name: rule.name,
    connection: useConnection().find(connection)?.name ?? '',
  });
  showToast({ tone: 'warn', title, text, stays });
  if (!rule.notifies) return;
  notify(title, { body: text, tag: `${id} ${occasion}` }, () => {
    window.focus();
    openPlace({ area: 'watch', connection, parts: { watch: alert.watch } });
  });
}
