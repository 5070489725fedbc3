import type { Client } from '@shared/contract/clients';
import { t } from '../../../i18n/text';
import { formatMs } from '../../../words/format';

/** A process with its ID, which tells two runs of one program apart. */
export function processText(process: Client['process']): string {
  return process ? `${process.name} (${process.pid})` : t('clients.unknown');
}

/** Whether the relay can read a client's calls. For any other, a count of 0 would be untrue. */
export function showsCalls({ protocols }: Client): boolean {
  return protocols.includes('grpc');
}

/** A client's state in a word or two, with the tone of its badge. */
export function stateOf({ fault, endedAt }: Client) {
  if (fault?.kind === 'cut') return { tone: 'danger', text: t('clients.state.cut') } as const;
  if (fault)
    return { tone: 'warn', text: t('clients.state.slow', { delay: formatMs(fault.delayMs) }) } as const;
  if (endedAt !== null) return { tone: 'muted', text: t('clients.state.ended') } as const;
  return { tone: 'ok', text: t('clients.state.connected') } as const;
}
