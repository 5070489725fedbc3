import { defineAsyncComponent } from 'vue';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { Area } from '../../navigation/area';
import { openClusterTab } from '../../navigation/cluster-tab';
import { renderless } from '../../navigation/renderless';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';

/** Has the engine record the current connection's metrics, and registers the command that shows them. */
function recordMetrics(): void {
  const current = useConnection();
  const recorded = () => (current.snapshot ? null : current.ref);
  useLiveOf(recorded, (connection, signal) => engine.metrics.record({ connection }, { signal }));
  registerCommands(() => [
    {
      id: 'metrics.show',
      title: t('metrics.show'),
      group: t('members.title'),
      enabled: () => recorded() !== null,
      run: () => openClusterTab('metrics'),
    },
  ]);
}

export const metricsArea: Area = {
  id: 'metrics',
  clusterTab: {
    id: 'metrics',
    title: 'metrics.title',
    component: defineAsyncComponent(() => import('./MetricsTab.vue')),
  },
  always: renderless(recordMetrics),
};
