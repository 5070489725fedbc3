import type { ChangeWriter } from '../../../src-main/changes/writer';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import type { KeyWriter } from '../../../src-main/keys/key-writer';
import { kept } from '../for-test';
import { openChanges } from './opened-changes';

/** The engine's service `changes`, until the current test ends. */
export function changesOf(client: () => EtcdClient): ChangeWriter {
  return kept(openChanges(client)).writer;
}

/** Writes through the change set, until the current test ends. */
export function writerOf(client: EtcdClient): KeyWriter {
  const changes = changesOf(() => client);
  const connection = { kind: 'remote', id: 'plain' } as const;
  return {
    client,
    commit: (transaction, options) => changes.commit(connection, 'edit', transaction, options),
  };
}
