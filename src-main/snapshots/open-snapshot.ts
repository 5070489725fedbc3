import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { resolve } from 'node:path';
import { Failure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Launcher } from '../base/programs/launcher';
import { SocketFolder } from '../routes/carrier/socket-folder';
import { LocalEnd } from '../routes/local-end';
import type { ReaderMessage, SnapshotFacts } from './reader/messages';

export interface OpenOptions {
  /** Cancels the opening. It has no effect afterwards. */
  readonly signal?: AbortSignal;
  /** How much of the opening is done, from 0 to 1. */
  readonly onProgress?: (fraction: number) => void;
}

export interface OpenSnapshot extends Disposable {
  /** Answers etcd's read calls, without TLS or a user, and refuses every write. Only this user can connect. */
  readonly endpoint: string;
  readonly facts: SnapshotFacts;
  /** Resolves when the reader has ended, for whatever reason. The endpoint never answers again. */
  readonly ended: Promise<void>;
}

/**
 * Serves a snapshot, or a member's own `db`, from a process that ends with this one. Reads the file once, twice if it has a
 * checksum, and never writes to it. Throws SNAPSHOT_UNUSABLE for a damaged or foreign file, SNAPSHOT_CHANGED for one that
 * is being written, as `fileFailure` says, and the reason of `signal`.
 */
export async function openSnapshot(
  launcher: Launcher,
  file: string,
  options: OpenOptions = {},
): Promise<OpenSnapshot> {
  options.signal?.throwIfAborted();
  const store = new DisposableStore();
  try {
    const isWindows = process.platform === 'win32';
    const socket = isWindows
      ? `\\\\.\\pipe\\quorate-${randomUUID()}`
      : store.add(new SocketFolder()).pathOf('snapshot');
    const reader = launcher.process('snapshot', {
      args: [resolve(file), socket],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    const ended = new Promise<void>((done) => reader.once('close', () => done()));
    store.defer(() => {
      reader.kill('SIGKILL');
      return ended;
    });
    const facts = await factsFrom(reader, options);
    const endpoint = isWindows ? await portFor(socket, store) : `unix://${socket}`;
    return { endpoint, facts, ended, dispose: () => store.dispose() };
  } catch (error) {
    await store.dispose();
    options.signal?.throwIfAborted();
    throw error;
  }
}

function factsFrom(reader: ChildProcess, { signal, onProgress }: OpenOptions): Promise<SnapshotFacts> {
  const cancel = () => reader.kill('SIGKILL');
  signal?.addEventListener('abort', cancel);
  return new Promise<SnapshotFacts>((opened, fail) => {
    reader.on('error', fail);
    reader.once('close', (code, by) => fail(new Error(`the snapshot's reader ended with ${by ?? code}`)));
    reader.on('message', (message: ReaderMessage) => {
      if (message.kind === 'progress') onProgress?.(message.fraction);
      else if (message.kind === 'open') opened(message.facts);
      else fail(new Failure(message.failure.code, message.failure.data));
    });
  }).finally(() => signal?.removeEventListener('abort', cancel));
}

/** An endpoint cannot name a pipe of Windows, so a port that admits only this user leads there. */
async function portFor(pipe: string, store: DisposableStore): Promise<string> {
  const dial = async () => {
    const socket = connect(pipe).on('error', () => undefined);
    await once(socket, 'connect');
    return socket;
  };
  const address = await store.add(new LocalEnd(null, dial)).address;
  return 'path' in address ? `unix://${address.path}` : `http://${address.host}:${address.port}`;
}
