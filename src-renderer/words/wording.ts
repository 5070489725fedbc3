import type { Wording } from '@shared/story/sentences';
import { inTurn } from '../i18n/list';
import { t } from '../i18n/text';
import { formatClockMs, formatMicros, formatNumber } from './format';

/** How the window words a story. */
export const wording: Wording = { t, inTurn, formatClockMs, formatMicros, formatNumber };
