import { Settings } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { registerUpdateCommand } from './updates';

export const settingsArea: Area = {
  id: 'settings',
  view: {
    place: 'top',
    title: 'settings.title',
    icon: Settings,
    component: deferred(() => import('./SettingsArea.vue')),
  },
  always: renderless(registerUpdateCommand),
};
