import { FileOutput, Plug } from '@lucide/vue';
import { shallowRef } from 'vue';
import { type Actions, useActions } from '../../actions/use-actions';
import { type Connection, useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import type { MenuItem } from '../../ui/overlays/menu';

/** The dialog that is open. */
export const asked = shallowRef<{ about: 'connect' | 'export'; connection: Connection } | null>(null);

export function useSnippetActions(): Actions<Connection> {
  return useActions('snippets', [
    {
      id: 'connect',
      section: 'snippets',
      title: () => t('snippets.connect.action'),
      command: () => t('snippets.connect.action'),
      icon: Plug,
      applies: ({ kind }) => kind !== 'snapshot',
      run: (connection) => (asked.value = { about: 'connect', connection }),
    },
    {
      id: 'exportAs',
      section: 'snippets',
      title: () => t('snippets.export.action'),
      command: () => t('snippets.export.command'),
      icon: FileOutput,
      applies: ({ kind }) => kind === 'local',
      run: (connection) => (asked.value = { about: 'export', connection }),
    },
  ]);
}

export function useSnippetMenu(): () => readonly MenuItem[] {
  const [actions, connection] = [useSnippetActions(), useConnection()];
  return () => (connection.current ? actions.menu(connection.current) : []);
}
