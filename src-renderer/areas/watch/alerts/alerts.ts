import type { AlertInfo } from '@shared/contract/watch-rules';
import { defineStore } from 'pinia';
import { watch } from 'vue';
import { t } from '../../../i18n/text';
import { openPlace } from '../../../navigation/open-place';
import { engine } from '../../../rpc/engine';
import { useLive } from '../../../rpc/live';
import { showToast } from '../../../ui/overlays/toast';
import { chime, notify } from './signals';

/** The alerts of all watches. Announces each one that fires, whatever area and connection the window shows. */
export const useAlerts = defineStore('watch-alerts', () => {
  const { state } = useLive((signal) => engine.watch.alerts({}, { signal }));
  watch(state, (now, before) => {
    // What fired before this window opened is no news.
    if (!now || !before) return;
    const known = new Map(before.alerts.map(({ id, fired }) => [id, fired]));
    const fresh = now.alerts.filter(({ id, fired }) => fired > (known.get(id) ?? 0));
    fresh.forEach(announce);
    if (fresh.some(({ rule }) => rule.sounds)) chime();
  });
  return { of: (id: string) => state.value?.alerts.filter((alert) => alert.watch === id) ?? [] };
});

/** The change that fired an alert, in words. */
export function firedBy({ key, change }: NonNullable<AlertInfo['last']>): string {
  return t('watch.alert.firedBy', { key, change: t(`watch.changeWord.${change}`) });
}

function announce(alert: AlertInfo): void {
  const { id, connection, rule, last, fired } = alert;
  if (!last) return;
  showToast({ tone: 'warn', title: rule.name, text: firedBy(last) });
  if (!rule.notifies) return;
  notify(rule.name, { body: firedBy(last), tag: `${id} ${fired}` }, () => {
    window.focus();
    openPlace({ area: 'watch', connection, parts: { watch: alert.watch } });
  });
}
