import { KeyRound } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { registerKeyCommands } from './commands';
import { useKeys } from './view/store';

export const keysArea: Area = {
  id: 'keys',
  view: {
    place: 'rail',
    title: 'keys.title',
    icon: KeyRound,
    component: deferred(() => import('./KeysArea.vue')),
  },
  always: renderless(() => {
    registerKeyCommands();
    // It guards the edits that other areas leave, even if Keys was never opened.
    useKeys();
  }),
};
