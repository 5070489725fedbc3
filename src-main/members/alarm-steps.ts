import type { Alarm } from '@shared/contract/members';
import { isFailure } from '../base/failure';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { compact, range } from '../etcd/calls/kv';
import {
  AlarmRequest_AlarmAction,
  AlarmType,
  type HashKVResponse,
  Maintenance,
} from '../etcd/gen/maintenance_pb';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';

/** A large database takes long: about 10 s per GB on a fast disk. Milliseconds. */
export const LONG_MS = 600_000;

/** The revision that the cluster is at. One linearizable read of no key. */
export async function presentRevision(client: EtcdClient, options: CallOptions = {}): Promise<bigint> {
  const { header } = await range(client, { key: Uint8Array.of(0), countOnly: true }, options);
  return header?.revision ?? 0n;
}

/**
 * Discards the history of all keys up to a revision, and waits until its space is free for reuse. Keeps the values of
 * that revision. Through Raft: every member does it. Does nothing when that was done already.
 */
export async function compactTo(
  client: EtcdClient,
  revision: bigint,
  options: CallOptions = {},
): Promise<void> {
  try {
    await compact(client, { revision, physical: true }, { deadlineMs: LONG_MS, ...options });
  } catch (error) {
    if (!isFailure(error) || error.code !== 'REVISION_COMPACTED') throw error;
  }
}

/** Gives free space of one member's database back to its disk. The member does not answer meanwhile. */
export async function defragment(
  client: EtcdClient,
  endpoint: string,
  options: CallOptions = {},
): Promise<void> {
  await client.callAt(endpoint, Maintenance.method.defragment, {}, { deadlineMs: LONG_MS, ...options });
}

/**
 * The hash of one member's keys and their history, up to a revision; 0 is its latest. The member reads its whole database for it.
 * Works during a CORRUPT alarm. Needs root; a learner refuses it.
 */
export function hashOf(
  client: EtcdClient,
  endpoint: string,
  revision = 0n,
  options: CallOptions = {},
): Promise<HashKVResponse> {
  return client.callAt(
    endpoint,
    Maintenance.method.hashKV,
    { revision },
    { deadlineMs: LONG_MS, ...options },
  );
}

/** Ends an alarm. Through Raft. NO_SPACE is raised again at the next write when there is still too little space. */
export async function disarm(
  client: EtcdClient,
  { memberId, kind }: Alarm,
  options?: CallOptions,
): Promise<void> {
  const request = {
    action: AlarmRequest_AlarmAction.DEACTIVATE,
    memberID: BigInt(`0x${memberId}`),
    alarm: kind === 'nospace' ? AlarmType.NOSPACE : AlarmType.CORRUPT,
  };
  await client.call(Maintenance.method.alarm, request, options);
}

export function compactCommand(revision: bigint): EtcdctlCommand {
  return { words: ['compact'], flags: ['--physical'], args: [String(revision)] };
}

/** The command names this endpoint, so that etcdctl does not defragment the connection's other ones. */
export function defragmentCommand(endpoint: string): EtcdctlCommand {
  return { words: ['defrag'], flags: [`--endpoints=${endpoint}`, '--command-timeout=10m'] };
}

export function hashCommand(endpoint: string, revision: bigint): EtcdctlCommand {
  const at = revision === 0n ? [] : [`--rev=${revision}`];
  return { words: ['endpoint', 'hashkv'], flags: [`--endpoints=${endpoint}`, ...at] };
}

/** etcdctl disarms all alarms at once. */
export const disarmCommand: EtcdctlCommand = { words: ['alarm', 'disarm'] };
