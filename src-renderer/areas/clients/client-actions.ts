import { Funnel, PlugZap, RotateCcw, Snail, Unplug } from '@lucide/vue';
import type { Client } from '@shared/contract/clients';
import type { Action } from '../../actions/action';
import { usePendingActions } from '../../actions/pending-actions';
import { type Actions, useActions } from '../../actions/use-actions';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { showToast } from '../../ui/overlays/toast';
import { processText, showsCalls } from './state/client-text';
import { useClientsView } from './state/store';

/** A client that is between two attempts to connect can still take a fault: the engine knows whether its process has ended. */
const withoutProcess = ({ process }: Client) => (process ? null : t('clients.action.noProcess'));

/** The actions on a client of a local cluster. `askDelay` opens the dialog that slows it down. */
export function useClientActions(cluster: string, askDelay: (client: Client) => void): Actions<Client> {
  const view = useClientsView();
  const { run } = usePendingActions();

  async function reset({ id, process }: Client): Promise<void> {
    if (await run(`reset ${id}`, () => engine.clients.reset({ cluster, client: id })))
      showToast({ tone: 'ok', title: t('clients.action.wasReset', { name: processText(process) }) });
  }

  const named = (id: 'cut' | 'slow' | 'reset' | 'restore') => ({
    id,
    section: 'fault',
    title: () => t(`clients.action.${id}`),
    command: () => t(`clients.command.${id}`),
    hint: () => t(`clients.hint.${id}`),
  });
  const all: readonly Action<Client>[] = [
    {
      ...named('cut'),
      icon: Unplug,
      disabledReason: (client) =>
        client.fault?.kind === 'cut' ? t('clients.action.isCut') : withoutProcess(client),
      run: ({ id }) =>
        void run(`cut ${id}`, () => engine.clients.disturb({ cluster, client: id, fault: { kind: 'cut' } })),
    },
    { ...named('slow'), icon: Snail, disabledReason: withoutProcess, run: askDelay },
    {
      ...named('reset'),
      icon: RotateCcw,
      disabledReason: (client) =>
        client.connections === 0 ? t('clients.action.noConnection') : withoutProcess(client),
      run: (client) => void reset(client),
    },
    {
      ...named('restore'),
      icon: PlugZap,
      disabledReason: ({ fault }) => (fault ? null : t('clients.action.noFault')),
      run: ({ id }) => void run(`restore ${id}`, () => engine.clients.restore({ cluster, client: id })),
    },
    {
      id: 'onlyItsCalls',
      section: 'log',
      title: () => t('clients.action.onlyItsCalls'),
      icon: Funnel,
      applies: showsCalls,
      run: ({ id }) => (view.client = id),
    },
  ];
  return useActions('clients', all);
}
