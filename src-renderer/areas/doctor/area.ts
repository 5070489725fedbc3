import { defineAsyncComponent } from 'vue';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { Area } from '../../navigation/area';
import { openClusterTab } from '../../navigation/cluster-tab';
import { renderless } from '../../navigation/renderless';
import { useHealthReports } from './reports';

function registerDoctorCommands(): void {
  const connection = useConnection();
  const reports = useHealthReports();
  registerCommands(() => [
    {
      id: 'doctor.check',
      title: t('doctor.command'),
      group: t('members.title'),
      enabled: () => connection.ref !== null && connection.snapshot === null,
      run: () => {
        openClusterTab('health');
        reports.run();
      },
    },
  ]);
}

export const doctorArea: Area = {
  id: 'doctor',
  always: renderless(registerDoctorCommands),
  clusterTab: {
    id: 'health',
    title: 'doctor.title',
    component: defineAsyncComponent(() => import('./HealthTab.vue')),
  },
};
