import { X509Certificate } from 'node:crypto';
import { TLSSocket } from 'node:tls';
import type { CertificateReport, Certificates } from '@shared/contract/connections';
import { truncated } from '../../base/bytes/truncate';
import { dialTarget } from '../endpoint';
import { openSocket, type Reach } from './socket';
import { certificatesIn, commonName } from '../tls/certificates';

/** A file with more CAs than this is a general bundle, whose dates say nothing about one cluster. */
const MAX_CAS = 5;

/** How long a connection's own certificates last. */
export function ownCertificates({ ca, cert }: Certificates): CertificateReport[] {
  const cas = certificatesIn(ca ?? '');
  return [
    ...(cert === undefined ? [] : [reportOf('client', null, cert)]),
    ...(cas.length > MAX_CAS ? [] : cas.map((pem) => reportOf('ca', null, pem))),
  ];
}

/** How long the certificate of an endpoint lasts; null when it shows none that we accept. Costs one handshake. */
export async function serverCertificate(
  endpoint: string,
  reach: Reach,
  signal: AbortSignal,
): Promise<CertificateReport | null> {
  const shown = await shownCertificate(endpoint, reach, signal);
  return shown && reportOf('server', endpoint, shown.toString());
}

/** As `serverCertificate`, but the certificate itself. */
export async function shownCertificate(
  endpoint: string,
  reach: Reach,
  signal: AbortSignal,
): Promise<X509Certificate | null> {
  const target = dialTarget(endpoint);
  const socket = target.tls ? await openSocket(target, reach, 'h2').catch(() => null) : null;
  if (!(socket instanceof TLSSocket)) return null;
  const shown = await new Promise<X509Certificate | undefined>((resolve) => {
    const giveUp = () => resolve(undefined);
    if (signal.aborted) giveUp();
    signal.addEventListener('abort', giveUp);
    socket.on('error', giveUp).once('close', giveUp);
    socket.once('secureConnect', () => resolve(socket.getPeerX509Certificate()));
  });
  socket.destroy();
  return shown ?? null;
}

/** What a report says of the first certificate in a PEM text. */
export function reportOf(
  role: CertificateReport['role'],
  endpoint: string | null,
  pem: string,
): CertificateReport {
  const expiresAt = new Date(new X509Certificate(pem).validTo).toISOString();
  return { role, endpoint, subject: truncated(commonName(pem) ?? ''), expiresAt };
}
