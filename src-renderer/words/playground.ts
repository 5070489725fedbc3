import type { ClientEvent, Testimony } from '@shared/contract/playground';
import { testimonyIn } from '@shared/story/sentences';
import { t } from '../i18n/text';
import { wording } from './wording';

/** What happened in a playground, as its journal and the timeline say it. */
export function playgroundText(what: ClientEvent | Testimony): string {
  return 'kind' in what ? t(`playground.event.${what.kind}`, what) : testimonyIn(wording, what);
}
