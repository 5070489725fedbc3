import { nextTick } from 'vue';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { openArea } from '../../navigation/shown-area';
import { useSearches } from './search/queries/search';
import { usePast } from './view/past';

/** Registers what can be done with keys from everywhere. */
export function registerKeyCommands(): void {
  const connection = useConnection();
  const past = usePast();
  const searches = useSearches();
  registerCommands(() => [
    {
      id: 'keys.goTo',
      group: t('keys.command.group'),
      title: t('keys.command.goTo'),
      shortcut: 'Mod+P',
      enabled: () => connection.ref !== null,
      run: () => {
        openArea('keys');
        // The area has its palette once it is mounted.
        void nextTick(() => (searches.isGoingTo = true));
      },
    },
    {
      id: 'keys.find',
      group: t('keys.command.group'),
      title: t('search.command'),
      shortcut: 'Mod+Shift+F',
      enabled: () => connection.ref !== null,
      run: () => {
        openArea('keys');
        if (past.connection) searches.of(past.connection).open();
      },
    },
  ]);
}
