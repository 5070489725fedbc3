import { prefixEnd } from '@shared/bytes';
import type { Collisions, PlanRequest } from '@shared/contract/changes';
import type { ConnectionSource } from '@shared/contract/sources';
import { putOperation, range, txn } from '../../../src-main/etcd/calls/kv';
import type { EtcdClient } from '../../../src-main/etcd/client/client';

export const connection = { kind: 'remote', id: 'own' } as const;
export const other = { kind: 'remote', id: 'other' } as const;

/** Each character is one byte, so that a text can stand for any bytes. */
export const raw = (text: string) => Buffer.from(text, 'latin1');

export const folder = (prefix: string): ConnectionSource => ({
  kind: 'connection',
  connection,
  prefix: raw(prefix),
});

export function move(from: string, to: string, collisions: Collisions = 'stop'): PlanRequest {
  return { kind: 'move', source: folder(from), to: raw(to), collisions };
}

export function copy(from: string, to: string, collisions: Collisions = 'stop') {
  const target = { connection, prefix: raw(to) };
  return { kind: 'copy', source: folder(from), target, collisions, keepLeases: true } as const;
}

export function compare(from: string, to: string, remove = true) {
  return { kind: 'compare', source: folder(from), target: { connection, prefix: raw(to) }, remove } as const;
}

/** Values by the rest of their keys. A value with a lease ends in `@` and the lease's ID. */
export type Folder = Record<string, string>;

/** `count` keys with different values. */
export function numbered(count: number, value = 'v'): Folder {
  return Object.fromEntries(
    Array.from({ length: count }, (_, at) => [`k${String(at).padStart(6, '0')}`, `${value}${at}`]),
  );
}

export async function fill(client: EtcdClient, prefix: string, keys: Folder, perTxn = 100): Promise<void> {
  const puts = Object.entries(keys).map(([name, text]) => {
    const [, value = text, lease = '0'] = /^(.*)@(\d+)$/s.exec(text) ?? [];
    return putOperation({ key: raw(prefix + name), value: raw(value), lease: BigInt(lease) });
  });
  for (let at = 0; at < puts.length; at += perTxn)
    await txn(client, { success: puts.slice(at, at + perTxn) });
}

const keysIn = async (client: EtcdClient, prefix: string) =>
  (await range(client, { key: raw(prefix), rangeEnd: prefixEnd(raw(prefix)) }, { deadlineMs: 30_000 })).kvs;

export async function read(client: EtcdClient, prefix: string): Promise<Folder> {
  const text = (bytes: Uint8Array) => Buffer.from(bytes).toString('latin1');
  return Object.fromEntries(
    (await keysIn(client, prefix)).map(({ key, value, lease }) => [
      text(key).slice(prefix.length),
      text(value) + (lease ? `@${lease}` : ''),
    ]),
  );
}

/** In how many revisions the keys of a folder were last written. */
export async function revisionsIn(client: EtcdClient, prefix: string): Promise<number> {
  return new Set((await keysIn(client, prefix)).map(({ modRevision }) => modRevision)).size;
}
