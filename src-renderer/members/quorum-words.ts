import { quorumOf, survives } from '@shared/etcd/quorum';
import { inTurn } from '../i18n/list';
import { t } from '../i18n/text';

/**
 * What so many voters need and survive; `even`: why one fewer would do as well, null for an odd number.
 * `isShort`: a member is not known to be up now.
 */
export function quorumWords(
  size: number,
  isShort = false,
): { readonly quorum: string; readonly even: string | null } {
  const n = survives(size);
  const quorum = t('membership.quorum.of', { quorum: quorumOf(size), size, n }, n);
  return {
    quorum: isShort && n > 0 ? inTurn([quorum, t('membership.quorum.whenAllUp')]) : quorum,
    even: size % 2 === 0 ? t('membership.quorum.even', { size, less: size - 1 }) : null,
  };
}
