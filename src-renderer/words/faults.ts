import type { LinkFault, LinkTrouble } from '@shared/contract/links';
import { formatList } from '../i18n/list';
import { t } from '../i18n/text';
import { formatDecimalBytes, formatMs } from './format';

const flapText = ({ upMs, downMs }: { readonly upMs: number; readonly downMs: number }) =>
  t('local.faults.flap', { up: formatMs(upMs), down: formatMs(downMs) });

/** What is done to a link, in a few words: "cut", "2 s up, 1 s down", or "200 ms to 220 ms, 10 kB/s". */
export function troubleText(trouble: LinkTrouble): string {
  if (trouble.kind === 'cut') return t('local.faults.cut');
  if (trouble.kind === 'flap') return flapText(trouble);
  const { delayMs, jitterMs, bytesPerSecond } = trouble;
  const delay =
    jitterMs === 0
      ? formatMs(delayMs)
      : t('local.faults.jitter', { min: formatMs(delayMs), max: formatMs(delayMs + jitterMs) });
  const parts = [
    ...(delayMs + jitterMs > 0 ? [delay] : []),
    ...(bytesPerSecond === null
      ? []
      : [t('local.faults.rate', { rate: formatDecimalBytes(bytesPerSecond) })]),
  ];
  return formatList(parts);
}

/** A fault as a sentence without an end. */
export function faultText(fault: LinkFault): string {
  switch (fault.kind) {
    case 'cut-off':
      return fault.flap
        ? t('local.faults.flapOff', { node: fault.node, flap: flapText(fault.flap) })
        : t('local.faults.cutOff', { node: fault.node });
    case 'split':
      return t('local.faults.split', { groups: fault.groups.map(formatList).join(' | ') });
    case 'link':
      return t(fault.bothWays ? 'local.faults.linkBoth' : 'local.faults.link', {
        from: fault.from,
        to: fault.to,
        trouble: troubleText(fault.trouble),
      });
  }
}
