import type { ClientEvent, Testimony } from '@shared/contract/playground';
import { inTurn } from '../i18n/list';
import { t } from '../i18n/text';
import { formatMs } from './format';

/** What happened in a playground, as its journal and the timeline say it. */
export function playgroundText(what: ClientEvent | Testimony): string {
  if ('kind' in what) return t(`playground.event.${what.kind}`, what);
  const seen = t(`playground.saw.${what.pattern}`, what);
  if (!('client' in what)) return seen;
  const kept = what.stalledMs > 0 ? 'playground.saw.keptLate' : 'playground.saw.kept';
  return inTurn([seen, t(what.keptLease ? kept : 'playground.saw.lost', { time: formatMs(what.stalledMs) })]);
}
