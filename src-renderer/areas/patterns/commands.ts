import { patternNames } from '@shared/contract/playground';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { openPlace } from '../../navigation/open-place';
import { openArea } from '../../navigation/shown-area';
import { useSites } from './state/sites';

/** Adds the four playgrounds and "Open a prefix" to the palette. */
export function registerPatternCommands(): void {
  const connection = useConnection();
  const sites = useSites();
  const common = () => ({
    group: t('patterns.title'),
    searchOnly: true,
    enabled: () => connection.ref !== null && !connection.snapshot,
  });
  registerCommands(() => [
    ...patternNames.map((pattern) => ({
      ...common(),
      id: `patterns.${pattern}`,
      title: t('playground.of', { pattern: t(`patterns.name.${pattern}`) }),
      run: () => openPlace({ area: 'patterns', connection: connection.ref, parts: { pattern } }),
    })),
    {
      ...common(),
      id: 'patterns.open',
      title: t('patterns.open.command'),
      run: () => {
        openArea('patterns');
        sites.isAsking = true;
      },
    },
  ]);
}
