import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { hasTls } from '@shared/contract/connection-spec';
import { endpointUrl } from '@shared/contract/connections';
import * as v from 'valibot';
import { truncated } from '../../base/bytes/truncate';
import { isFailure } from '../../base/failure';
import { reportOf, shownCertificate } from '../../etcd/client/certificate-reports';
import type { EtcdClient } from '../../etcd/client/client';
import { dialTarget } from '../../etcd/endpoint';
import { Cluster } from '../../etcd/gen/cluster_pb';
import { KV } from '../../etcd/gen/kv_pb';
import { hexId } from '../../etcd/ids';
import { ask, type Limit } from './asked';
import type { Answers, Reads, ServerCertificate } from './facts';

/** The key that `etcdctl endpoint health` reads. It is only counted, so no value is sent. */
export const PROBE = { key: new TextEncoder().encode('health'), countOnly: true };

/** A certificate's further names are left out. */
const MAX_NAMES = 20;

export interface AskedMember {
  readonly endpoint: string;
  readonly isLearner: boolean;
  /** As it advertises them. */
  readonly clientUrls: readonly string[];
}

/** Asks one member for its member list, both kinds of read and its certificate, all at once. */
export async function askMember(client: EtcdClient, member: AskedMember, limit: Limit): Promise<Answers> {
  const { endpoint, isLearner } = member;
  const [list, reads, certificate] = await Promise.all([
    isLearner ? null : ask(endpoint, limit, (signal) => listAt(client, endpoint, signal)),
    readsAt(client, member, limit),
    hasTls(endpoint) ? certificateAt(client, member, limit) : ('plain' as const),
  ]);
  return { list, reads, certificate };
}

async function listAt(client: EtcdClient, endpoint: string, signal: AbortSignal): Promise<string[]> {
  const { members } = await client.callAt(endpoint, Cluster.method.memberList, {}, { signal });
  return members.map(({ ID }) => hexId(ID)).sort();
}

async function readsAt(
  client: EtcdClient,
  { endpoint, isLearner }: AskedMember,
  limit: Limit,
): Promise<Reads> {
  const timeOf = async (serializable: boolean, signal: AbortSignal) => {
    const start = performance.now();
    const options = { signal, needsLeader: !serializable };
    await client
      .callAt(endpoint, KV.method.range, { ...PROBE, serializable }, options)
      .catch((error: unknown) => {
        // etcd checks the permission last, so a refusal has gone the whole way.
        if (!isFailure(error) || error.code !== 'PERMISSION_DENIED') throw error;
      });
    return performance.now() - start;
  };
  // The first read also connects and signs in.
  const better = (serializable: boolean) =>
    ask(endpoint, limit, async (signal) =>
      Math.min(await timeOf(serializable, signal), await timeOf(serializable, signal)),
    );
  const [serializable, linearizable] = await Promise.all([better(true), isLearner ? null : better(false)]);
  return { serializable, linearizable };
}

async function certificateAt(
  client: EtcdClient,
  { endpoint, clientUrls }: AskedMember,
  limit: Limit,
): Promise<ServerCertificate | null> {
  const asked = await ask(endpoint, limit, (signal) => shownCertificate(endpoint, client.reach, signal));
  const shown = 'value' in asked ? asked.value : null;
  if (!shown) return null;
  const hosts = clientUrls
    .filter((url) => url.startsWith('https:') && v.is(endpointUrl, url))
    .map((url) => dialTarget(url).host);
  return {
    ...reportOf('server', endpoint, shown.toString()),
    names: (shown.subjectAltName?.split(', ', MAX_NAMES) ?? []).map((name) =>
      truncated(name.replace(/^[^:]*:/, '')),
    ),
    missing: [...new Set(hosts)].filter((host) => !isAnyAddress(host) && !isNamed(host, shown)),
  };
}

/** No client dials these. */
function isAnyAddress(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

function isNamed(host: string, certificate: X509Certificate): boolean {
  const name = host.replace(/\.$/, '');
  return (
    (isIP(host) ? certificate.checkIP(host) : certificate.checkHost(name, { subject: 'never' })) !== undefined
  );
}
