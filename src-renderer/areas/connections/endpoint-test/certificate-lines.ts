import type { CertificateReport } from '@shared/contract/connections';
import { daysLeft, RENEW_DAYS } from '@shared/etcd/certificate-days';
import { t } from '../../../i18n/text';
import { formatDate } from '../../../words/format';

export interface CertificateLine {
  readonly id: string;
  readonly role: string;
  readonly subject: string;
  readonly lasts: string;
  readonly state: 'fine' | 'soon' | 'expired';
}

/** The certificates in words, the first to expire first. Members that share one get one line. `now` is in milliseconds. */
export function certificateLines(
  certificates: readonly CertificateReport[],
  now: number,
): readonly CertificateLine[] {
  const lines = certificates
    .toSorted((some, other) => Date.parse(some.expiresAt) - Date.parse(other.expiresAt))
    .map(({ role, subject, endpoint, expiresAt }): CertificateLine => {
      const days = daysLeft(expiresAt, now);
      const date = formatDate(expiresAt);
      return {
        id: `${role} ${subject} ${expiresAt}`,
        role: t(`connections.test.certificate.${role}`),
        subject: subject || (endpoint ?? ''),
        lasts:
          days < 0
            ? t('connections.test.expired', { date })
            : t('connections.test.validUntil', { date }, days),
        state: days < 0 ? 'expired' : days < RENEW_DAYS ? 'soon' : 'fine',
      };
    });
  return [...new Map(lines.map((line) => [line.id, line])).values()];
}
