import { createSecureContext } from 'node:tls';
import { hasTls } from '@shared/contract/connection-spec';
import type { CertificateReport, ConnectionSpec } from '@shared/contract/connections';
import type { MembersState } from '@shared/contract/members';
import { isLoopback } from '@shared/loopback';
import { isFailure } from '../../base/failure';
import { authStatusOf } from '../../etcd/accounts/auth-status';
import { ownCertificates } from '../../etcd/client/certificate-reports';
import type { EtcdClient } from '../../etcd/client/client';
import { KV } from '../../etcd/gen/kv_pb';
import { readCertificates } from '../../etcd/tls/certificates';
import { diagnose } from '../../etcd/tls/diagnosis';
import { PROBE } from './answers';
import type { Gate } from './facts';

/** Whether only the machine that a URL is used on can reach it. */
export function isPrivate(url: string): boolean {
  return url.startsWith('unix') || (URL.canParse(url) && isLoopback(new URL(url).hostname));
}

/** The client URLs that are not on this machine's loopback. Behind a route, a loopback address is another machine's. */
export function exposedUrls({ rows, list }: MembersState, isRouted: boolean): string[] {
  const dialled = rows.map(({ endpoint }) => endpoint).filter((url) => isRouted || !isPrivate(url));
  const advertised = (list ?? []).flatMap(({ clientUrls }) => clientUrls).filter((url) => !isPrivate(url));
  return [...new Set([...dialled, ...advertised])];
}

/** How long the connection's own certificates last. Fails as `readCertificates` does. */
export function certificatesOf({ tls, certificates }: ConnectionSpec): CertificateReport[] {
  return ownCertificates(certificates ?? (tls ? readCertificates(tls) : {}));
}

/** Finds out what keeps strangers out, at an endpoint that answers. */
export async function gateAt(client: EtcdClient, endpoint: string, signal: AbortSignal): Promise<Gate> {
  if (await wantsUser(client, endpoint, signal)) return 'users';
  if (client.certificateUser === null || !hasTls(endpoint)) return 'none';
  const { security, way } = client.reach;
  const stranger = {
    ...security.attempt(),
    context: createSecureContext(),
    skipVerify: true,
    hasCertificate: false,
  };
  const refusal = await diagnose(endpoint, stranger, way);
  return refusal?.code === 'CLIENT_CERTIFICATE_REQUIRED' ? 'certificates' : 'none';
}

/** Without a user of our own, a read tells it, which needs neither a quorum nor an entry in the Raft log. */
async function wantsUser(client: EtcdClient, endpoint: string, signal: AbortSignal): Promise<boolean> {
  if (client.user !== null) return (await authStatusOf(client, signal)).enabled;
  try {
    await client.callAt(endpoint, KV.method.range, { ...PROBE, serializable: true }, { signal });
    return false;
  } catch (error) {
    if (isFailure(error) && error.code === 'AUTH_REQUIRED') return true;
    throw error;
  }
}
