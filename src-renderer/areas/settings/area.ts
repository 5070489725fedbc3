import { Settings } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { renderless } from '../../navigation/renderless';
import SettingsArea from './SettingsArea.vue';
import { registerUpdateCommand } from './updates';

export const settingsArea: Area = {
  id: 'settings',
  view: { place: 'top', title: 'settings.title', icon: Settings, component: SettingsArea },
  always: renderless(registerUpdateCommand),
};
