import { toText } from '@shared/bytes';
import type { ChangeResult, ConfigChange, Edit } from '@shared/contract/patterns';
import { signedLeaseId } from '@shared/lease-id';
import { CANARY, type Canary } from '@shared/patterns/config';
import { bytesOf, escapedOf } from '@shared/escaped-text';
import { type EtcdctlCommand, recorded, type Recorder } from '../../base/etcdctl/recorder';
import { operation, quoted } from '../../base/etcdctl/txn-text';
import type { Launcher } from '../../base/programs/launcher';
import type { ChangeWriter } from '../../changes/writer';
import { deleteOperation, putOperation, unchangedSince } from '../../etcd/calls/kv';
import type { EtcdClient } from '../../etcd/client/client';
import { expectedClusterOf } from '../../etcd/expected-cluster';
import { readKeys, refuseTooMuch } from '../../etcd/watch/mirror';
import { rangeOf } from '../sites/range';
import { timeLeft } from '../sites/time-left';
import { problemsInOwnProcess } from './validate-in-own-process';

interface Needs {
  readonly client: EtcdClient;
  readonly changes: Pick<ChangeWriter, 'commit'>;
  readonly commands: Recorder;
  /** For new keys; 0 for none. */
  readonly lease: bigint;
  readonly launcher: Launcher;
  /** Cancels the change while it was not sent. */
  readonly unsent?: AbortSignal | undefined;
}

interface Write {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
  readonly modRevision: bigint;
  /** null keeps the one that the key has. */
  readonly lease: bigint | null;
}

/** See `patterns.change` in the contract. Costs a read of the whole configuration, a request for each lease that is named, and a transaction. */
export async function changeConfig(
  { connection, prefix, clusterId, edits, canary }: ConfigChange,
  { client, changes, commands, lease: usualLease, launcher, unsent }: Needs,
): Promise<ChangeResult> {
  const expected = { ...expectedClusterOf({ clusterId }), unsent };
  const range = rangeOf({ pattern: 'config', prefix });
  const { keys } = await readKeys(client, range, { ...expected, heldAs: 'Txn' });
  const options = { ...expected, epoch: client.lineage.epoch };
  const config = new Map(
    [...keys.values()].map(({ key, value }) => [toText(key.subarray(range.key.length)), toText(value)]),
  );
  // The transaction does not compare values, because that could double its size.
  if (edits.some(({ name, read }) => typeof read === 'string' && read !== config.get(name)))
    return { kind: 'conflict' };
  const problems = await problemsInOwnProcess(config, edits, launcher);
  if (problems.length > 0) return { kind: 'invalid', problems };

  const ended = await endedLeases(client, edits);
  const leaseOf = (lease: Edit['lease']) => (lease && !ended.has(lease) ? signedLeaseId(lease) : usualLease);
  const writeOf = ({ name, value, modRevision, lease }: Edit): Write => ({
    key: bytesOf(prefix + name),
    value: value === null ? null : bytesOf(value),
    modRevision: BigInt(modRevision),
    lease: lease === undefined && modRevision !== '0' ? null : leaseOf(lease),
  });
  const writes = (canary ? [canaryEdit({ apps: canary, edits })] : edits).map(writeOf);
  const after = new Map([...keys.values(), ...writes].map((each) => [toText(each.key), each]));
  refuseTooMuch([...after.values()].flatMap(({ key, value }) => (value ? { key, value } : [])));
  const guarded = canary ? [...writes, ...edits.map(writeOf)] : writes;
  const request = {
    compare: guarded.map(({ key, modRevision }) => unchangedSince(key, modRevision)),
    success: writes.map(({ key, value, lease }) =>
      value
        ? putOperation({ key, value, ...(lease === null ? { ignoreLease: true } : { lease }) })
        : deleteOperation({ key }),
    ),
  };
  const action = { connection, area: 'keys', command: commandOf(guarded, writes) } as const;
  const { answer, change } = await recorded(
    commands,
    action,
    () => changes.commit(connection, 'edit', request, options),
    (committed) => committed.answer.succeeded,
  );
  if (!answer.succeeded) return { kind: 'conflict' };
  return { kind: 'saved', revision: String(answer.header?.revision), ...(change && { change }) };
}

/** etcd refuses a put with a lease that has ended, and a key that expired has such a lease. */
async function endedLeases(client: EtcdClient, edits: readonly Edit[]): Promise<Set<string>> {
  const leases = [...new Set(edits.flatMap(({ lease }) => lease ?? []))];
  const times = await Promise.all(leases.map((lease) => timeLeft(client, lease)));
  return new Set(leases.filter((_lease, index) => times[index] === 'ended'));
}

function canaryEdit({ apps, edits }: Canary): Edit {
  const canary = { apps, edits: edits.map((edit) => ({ ...edit, read: undefined })) };
  return { name: CANARY, value: escapedOf(JSON.stringify(canary)), modRevision: '0' };
}

function commandOf(guarded: readonly Write[], writes: readonly Write[]): EtcdctlCommand {
  const flagsOf = (lease: bigint) => (lease === 0n ? [] : [`--lease=${lease.toString(16)}`]);
  const conditions = guarded.map(({ key, modRevision }) => `mod(${quoted(key)}) = "${modRevision}"`);
  const operations = writes.map(({ key, value, lease }) =>
    value
      ? operation('put', lease === null ? ['--ignore-lease'] : flagsOf(lease), [key, value])
      : operation('del', [], [key]),
  );
  return { words: ['txn'], stdin: `${conditions.join('\n')}\n\n${operations.join('\n')}\n\n\n` };
}
