import { isAccessDenied } from '@shared/contract/base/refusals';
import { memberUrl, type TriedAddress } from '@shared/contract/membership';
import { healthOf } from '@shared/health/health';
import * as v from 'valibot';
import { Failure, isFailure } from '../base/failure';
import { noTokens } from '../etcd/auth/token';
import { status } from '../etcd/calls/maintenance';
import { EtcdChannel } from '../etcd/client/channel';
import type { Credentials } from '../etcd/client/credentials';
import { identify } from '../etcd/client/identify';
import { Lineage } from '../etcd/client/lineage';
import { asFailure } from '../etcd/failures';
import { hexId } from '../etcd/ids';
import type { RemoteMembersSource } from './source';

/** A member with more client URLs than this repeats itself. */
const MAX_URLS = 4;
/** On a link without delay. Milliseconds. */
const DEADLINE_MS = 2000;

/** Tries the client URLs of the members that no endpoint leads to, all at once and without the user. */
export async function tryAddresses(source: RemoteMembersSource): Promise<TriedAddress[]> {
  const state = await source.current();
  const unknown = healthOf(state).members.flatMap(({ id, role }) => (role === 'unknown' ? id : []));
  const clusterId = state.rows.find((row) => row.status && !row.failure)?.status?.clusterId;
  const addresses = (state.list ?? []).flatMap(({ memberId, clientUrls }) =>
    (unknown.includes(memberId) ? clientUrls : [])
      .filter((url) => v.is(memberUrl, url))
      .slice(0, MAX_URLS)
      .map((endpoint) => ({ memberId, endpoint })),
  );
  return Promise.all(
    addresses.map(async ({ memberId, endpoint }) => ({
      memberId,
      endpoint,
      outcome: await outcomeAt(endpoint, source.credentials, { memberId, clusterId }),
    })),
  );
}

/** A member that advertises `localhost` leads to whatever runs on this machine, so the IDs are compared. */
async function outcomeAt(
  endpoint: string,
  credentials: Credentials,
  expected: { readonly memberId: string; readonly clusterId: string | undefined },
): Promise<TriedAddress['outcome']> {
  let channel: EtcdChannel | undefined;
  try {
    // In the connection's own lineage, another cluster's answer would stop all its calls.
    channel = new EtcdChannel(endpoint, { ...credentials, tokens: noTokens, lineage: new Lineage() });
    const { memberId, clusterId } = await whoAnswers(channel);
    const isOwnCluster = [undefined, expected.clusterId ?? clusterId].includes(clusterId);
    return { kind: isOwnCluster && memberId === expected.memberId ? 'answers' : 'other' };
  } catch (error) {
    const failure = asFailure(error);
    // With authentication on, a learner tells a stranger only that it is one.
    return failure.code === 'LEARNER' ? { kind: 'answers' } : { kind: 'failed', failure: failure.value };
  } finally {
    channel?.dispose();
  }
}

async function whoAnswers(channel: EtcdChannel): Promise<{ memberId: string; clusterId?: string }> {
  try {
    const deadlineMs = channel.timeouts.answerMs(DEADLINE_MS);
    const { header } = await status(channel, { anonymous: true, deadlineMs });
    return { memberId: hexId(header?.memberId ?? 0n), clusterId: hexId(header?.clusterId ?? 0n) };
  } catch (error) {
    if (!isFailure(error) || !isAccessDenied(error.code)) throw error;
    const id = await identify(channel);
    if (id instanceof Failure) throw id;
    return { memberId: hexId(id) };
  }
}
