import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';
import BackupDialogs from './BackupDialogs.vue';
import ScheduleNotices from './ScheduleNotices.vue';

export const backupsArea: Area = {
  id: 'backups',
  always: BackupDialogs,
  notice: ScheduleNotices,
  storageSection: defineAsyncComponent(() => import('./BackupsSection.vue')),
};
