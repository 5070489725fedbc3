import { KeyRound } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { renderless } from '../../navigation/renderless';
import { registerKeyCommands } from './commands';
import KeysArea from './KeysArea.vue';
import { useKeys } from './view/store';

export const keysArea: Area = {
  id: 'keys',
  view: { place: 'rail', title: 'keys.title', icon: KeyRound, component: KeysArea },
  always: renderless(() => {
    registerKeyCommands();
    // It guards the edits that other areas leave, even if Keys was never opened.
    useKeys();
  }),
};
