import { prefixEnd, toText } from '@shared/bytes';
import type {
  Counted,
  KeyFolder,
  KeyRange,
  KeyAsRead,
  PutResult,
  RemovePrefixResult,
  RemoveResult,
  SubtreeEdit,
} from '@shared/contract/keys';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ChangeKind } from '@shared/contract/changes';
import type { Disposable } from '../base/lifecycle';
import type { Log } from '../base/log';
import { PerConnection } from '../base/per-connection';
import { type EtcdctlCommand, recorded, type Recorder } from '../base/etcdctl/recorder';
import type { Held } from '../base/ref-counted';
import type { ChangeWriter } from '../changes/writer';
import type { EtcdClient } from '../etcd/client/client';
import { namingPermitted } from '../etcd/calls/grants';
import type { Jobs } from '../jobs/jobs';
import * as edits from './edits';
import {
  getAtMemberCommand,
  type PutAction,
  countPrefixCommand,
  getCommand,
  listCommands,
  putCommand,
  removeCommand,
  removePrefixCommand,
} from './etcdctl';
import { some } from './folder';
import { folderWriter, type KeyWriter } from './key-writer';
import { etcdSource } from './source/etcd-source';
import { Keyspace } from './keyspace';
import { type PrefixRemoval, removeInBatches } from './prefix-removal';
import { readSubtree, writeSubtree, writeSubtreeCommand } from './subtree';

export interface KeysOptions {
  /** NOT_FOUND when the connection does not exist. */
  readonly client: (connection: ConnectionRef) => EtcdClient;
  readonly changes: ChangeWriter;
  readonly recorder: Recorder;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly log: Log;
  /** How long keys are kept without users, in milliseconds. */
  readonly lingerMs?: number;
}

/** A window that reloads, or comes back to the area, finds the keys unchanged. Milliseconds. */
const LINGER_MS = 60_000;

/** A key as it is now, or as it was at `revision`. */
interface WantedKey {
  readonly key: Uint8Array;
  readonly revision: string | null;
}

/** A write that belongs to an earlier change. */
interface Part {
  readonly partOf?: string | undefined;
}

/** A folder to delete. See `folderWriter` for `keepsValues`. */
type DeletedFolder = KeyFolder & { readonly keepsValues?: boolean };

/**
 * The keys of all connections: the whole keyspace, and reads and writes of single keys. For errors see the
 * contract.
 */
export class Keys implements Disposable {
  readonly #options: KeysOptions;
  readonly #keyspaces: PerConnection<Keyspace>;

  constructor(options: KeysOptions) {
    const { client, log, lingerMs = LINGER_MS } = options;
    this.#options = options;
    this.#keyspaces = new PerConnection(
      (connection) => new Keyspace(etcdSource(client(connection), log), log),
      lingerMs,
    );
  }

  /** All keys of a connection, kept until a minute after the result is disposed of. */
  use(connection: ConnectionRef): Held<Keyspace> {
    return this.#keyspaces.hold(connection);
  }

  /** Lists all keys again for all users, including the ranges that the user may read. Recorded when it has ended. */
  async reload(connection: ConnectionRef): Promise<void> {
    const lent = this.use(connection);
    const { status } = lent.value;
    lent.value.reload();
    const listing = status.onChange(() => {
      const { phase, scope } = status.value;
      if (phase.kind === 'loading') return;
      void listing.dispose();
      const failure = phase.kind === 'failed' ? phase.failure : null;
      for (const command of listCommands(scope))
        this.#options.recorder.record({ connection, area: 'keys', command }, failure);
    });
    await lent.dispose();
  }

  get(connection: ConnectionRef, { key, revision }: WantedKey, signal?: AbortSignal) {
    return this.#do(connection, { command: getCommand(key, revision), on: one(key) }, (client) =>
      edits.get(client, key, revision, { log: this.#options.log, ...(signal && { signal }) }),
    );
  }

  /** Reads a key for a window that refreshes it by itself; not recorded, because no user asked for it. */
  refresh(connection: ConnectionRef, { key, revision }: WantedKey, signal?: AbortSignal) {
    const { log } = this.#options;
    const client = this.#options.client(connection);
    return namingPermitted(client, one(key), () =>
      edits.get(client, key, revision, { log, ...(signal && { signal }) }),
    );
  }

  /** A key as one member has it. */
  getAtMember(connection: ConnectionRef, key: Uint8Array, signal?: AbortSignal) {
    return this.#do(connection, { command: getAtMemberCommand(key), on: one(key) }, (client) =>
      edits.getAtMember(client, key, { ...(signal && { signal }) }),
    );
  }

  /** Whether a key is still as it was read; not recorded. */
  isAt(connection: ConnectionRef, key: Uint8Array, asRead: KeyAsRead, signal?: AbortSignal) {
    return edits.isAt(this.#options.client(connection), key, asRead, { ...(signal && { signal }) });
  }

  /** `unsent` takes the write back while it was not sent; so does that of `remove` and `removePrefix`. */
  put(connection: ConnectionRef, action: PutAction & Part, unsent?: AbortSignal): Promise<PutResult> {
    return this.#do(
      connection,
      { command: putCommand(action), on: one(action.key) },
      () => edits.put(this.#writer(connection, kindOf(action), action.partOf), action, { unsent }),
      isNoConflict,
    );
  }

  remove(
    connection: ConnectionRef,
    { key, guard, partOf }: Pick<PutAction, 'key' | 'guard'> & Part,
    unsent?: AbortSignal,
  ): Promise<RemoveResult> {
    return this.#do(
      connection,
      { command: removeCommand(key, guard), on: one(key) },
      () => edits.remove(this.#writer(connection, 'delete', partOf), key, guard, { unsent }),
      isNoConflict,
    );
  }

  /** The keys of a small folder with their values; null for a larger one. */
  readSubtree(connection: ConnectionRef, prefix: Uint8Array, signal?: AbortSignal) {
    const command = { words: ['get'], flags: ['--prefix'], args: [prefix] };
    return this.#do(connection, { command, on: whole({ prefix }) }, (client) =>
      readSubtree(client, prefix, { ...(signal && { signal }) }),
    );
  }

  /** Changes several keys of a folder in one guarded transaction. */
  writeSubtree(connection: ConnectionRef, edit: SubtreeEdit, unsent?: AbortSignal) {
    return this.#do(
      connection,
      { command: writeSubtreeCommand(edit), on: whole(edit) },
      () => writeSubtree(this.#writer(connection, 'edit'), edit, { unsent }),
      ({ saved }) => saved,
    );
  }

  countPrefix(connection: ConnectionRef, folder: KeyFolder, signal?: AbortSignal) {
    return this.#do(connection, { command: countPrefixCommand(folder), on: whole(folder) }, (client) =>
      edits.countPrefix(client, folder, { ...(signal && { signal }) }),
    );
  }

  removePrefix(
    connection: ConnectionRef,
    folder: DeletedFolder,
    confirmed: Counted,
    unsent?: AbortSignal,
  ): Promise<RemovePrefixResult> {
    return this.#do(
      connection,
      { command: removePrefixCommand(folder), on: whole(folder) },
      () =>
        this.#deleting(connection, folder, (writer) =>
          edits.removePrefix(writer, folder, confirmed, { unsent }),
        ),
      ({ kind }) => kind === 'removed',
    );
  }

  /** Starts the job and returns its ID. KEY_EMPTY. */
  removePrefixInBatches(connection: ConnectionRef, removal: PrefixRemoval & DeletedFolder): string {
    const { prefix, confirmed, scope } = removal;
    some(prefix);
    const client = this.#options.client(connection);
    const action = { connection, area: 'keys', command: removePrefixCommand(removal, scope) } as const;
    const { id } = this.#options.jobs.run({
      kind: 'removePrefix',
      about: { prefix: toText(prefix), ...(removal.within && { only: 'permitted' as const }) },
      connection,
      work: ({ signal, step, progress }) => {
        step(scope === 'all' ? 'removingAll' : 'removingExisting', {});
        let hasDeleted = false;
        const deleted = (done: number) => {
          hasDeleted = done > 0;
          progress({ done, total: Math.max(done, confirmed.count), unit: 'keys' });
        };
        return recorded(this.#options.recorder, { ...action, isPartlyDone: () => hasDeleted }, async () => {
          const run = () =>
            this.#deleting(connection, removal, (writer) =>
              removeInBatches(writer, removal, { signal, deleted }),
            );
          const { left, ...done } = await namingPermitted(client, whole(removal), run);
          return { ...done, count: left };
        });
      },
    });
    return id;
  }

  /** Disposes of the keys of connections that are gone. */
  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#keyspaces.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#keyspaces.dispose();
  }

  #writer(connection: ConnectionRef, kind: ChangeKind, partOf?: string): KeyWriter {
    const { client, changes } = this.#options;
    return {
      client: client(connection),
      commit: (transaction, options) => changes.commit(connection, kind, transaction, { ...options, partOf }),
    };
  }

  /** Makes one change of all that `run` deletes, and adds its ID to the result if it can be undone. */
  async #deleting<T>(
    connection: ConnectionRef,
    { prefix, keepsValues = false }: DeletedFolder,
    run: (writer: KeyWriter) => Promise<T>,
  ): Promise<T & { change?: string }> {
    const client = this.#options.client(connection);
    const recording = this.#options.changes.begin(connection, 'delete');
    const result = await run(folderWriter(client, recording, { prefix, keepsValues })).catch(
      (error: unknown) => {
        recording.end();
        throw error;
      },
    );
    const change = recording.end();
    return { ...result, ...(change !== null && recording.canUndo && { change }) };
  }

  #do<T>(
    connection: ConnectionRef,
    { command, on }: { readonly command: EtcdctlCommand; readonly on: KeyRange },
    run: (client: EtcdClient) => Promise<T>,
    isDone?: (result: T) => boolean,
  ): Promise<T> {
    const client = this.#options.client(connection);
    const named = () => namingPermitted(client, on, () => run(client));
    return recorded(this.#options.recorder, { connection, area: 'keys', command }, named, isDone);
  }
}

/** The window names a lease for an existing key only to change that lease. */
function kindOf({ lease, guard }: PutAction): ChangeKind {
  return guard.kind === 'unchanged' && lease.kind !== 'keep' ? 'lease' : 'put';
}

function isNoConflict({ kind }: PutResult | RemoveResult): boolean {
  return kind !== 'conflict';
}

function one(key: Uint8Array): KeyRange {
  return { key, rangeEnd: new Uint8Array(0) };
}

function whole({ prefix }: KeyFolder): KeyRange {
  return { key: prefix, rangeEnd: prefixEnd(prefix) };
}
