import { t } from '../i18n/text';
import { useConnection } from './current';
import type { Need } from './needs';

/** Why the current connection would refuse a write, as a sentence; null when it would not, or that is not known. Reactive. */
export function writeRefusal(_need?: Need): string | null {
  return useConnection().readOnly ? t('ui.readOnly') : null;
}
