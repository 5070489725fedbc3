import { Hand, LogOut, Megaphone, Pause, Play, Plug, Square, Unplug, X, Zap } from '@lucide/vue';
import { allows, clientActions, type Pattern, type PlayClient } from '@shared/contract/playground';
import { type Actions, useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import { usePlaygrounds } from '../state/playgrounds';

export const actionIcons = {
  start: Play,
  resume: Play,
  reconnect: Plug,
  campaign: Hand,
  proclaim: Megaphone,
  resign: LogOut,
  kill: Zap,
  pause: Pause,
  'cut-off': Unplug,
  stop: Square,
  remove: X,
};

/** What can be done with a client of that playground. */
export function useClientActions(pattern: Pattern): Actions<PlayClient> {
  const playgrounds = usePlaygrounds();
  return useActions<PlayClient>(
    'patterns',
    clientActions.map((action) => ({
      id: action,
      section: action === 'proclaim' || action === 'resign' ? 'election' : 'process',
      title: (client) => t(`playground.action.${action}`, client),
      hint: () => t(`playground.hint.${action}`),
      icon: actionIcons[action],
      destroys: action === 'kill',
      applies: (client) => allows(client, action),
      run: ({ name }) => void playgrounds.act(pattern, name, action),
    })),
  );
}
