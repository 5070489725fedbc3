import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';
import { renderless } from '../../navigation/renderless';
import { registerUsageCommands } from './scan';

export const usageArea: Area = {
  id: 'usage',
  always: renderless(registerUsageCommands),
  storageSection: defineAsyncComponent(() => import('./UsageSection.vue')),
};
