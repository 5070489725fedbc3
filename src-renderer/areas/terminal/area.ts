import { SquareTerminal } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { provideTerminals } from '../../navigation/terminal-input';
import { useTerminals } from './open-terminals';

export const terminalArea: Area = {
  id: 'terminal',
  panel: {
    title: 'shell.panel.terminal',
    icon: SquareTerminal,
    needsCluster: true,
    component: deferred(() => import('./TerminalPanel.vue')),
  },
  always: renderless(() =>
    provideTerminals({
      type: (connection, text) => useTerminals().type(connection, text),
      open: async (connection, member) => (await useTerminals().openToSee(connection, member)) !== null,
    }),
  ),
};
