import { rm, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { OpenRequest } from '@shared/contract/snapshots';
import { Failure, isFailure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { withHome } from '../base/files/typed-path';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Launcher } from '../base/programs/launcher';
import type { RemoteConnections } from '../connections/remotes';
import type { JobReport } from '../jobs/running-job';
import type { Transfers } from '../sources/transfers';
import { type OpenOptions, openSnapshot } from './open-snapshot';

interface Needs {
  readonly launcher: Launcher;
  readonly remotes: Pick<RemoteConnections, 'open' | 'openSnapshot' | 'recordOf'>;
  readonly transfers: Pick<Transfers, 'release'>;
}

interface Opened {
  readonly file: FileState;
  readonly origin: OpenRequest['origin'];
  readonly namespace: string;
  readonly parts: DisposableStore;
}

interface FileState {
  readonly path: string;
  readonly size: number;
  readonly modifiedAt: string;
}

/** The snapshot files that are open as connections, each with its reader. */
export class SnapshotConnections implements Disposable {
  readonly #opened = new Map<string, Opened>();
  readonly #all = new DisposableStore();

  constructor(private readonly needs: Needs) {}

  /** See `snapshots.open` of the contract. Returns the ID of the connection. */
  open(
    { path, upload, origin }: OpenRequest,
    { signal, progress }: JobReport<'openSnapshot'>,
  ): Promise<string> {
    const { launcher, remotes, transfers } = this.needs;
    return this.#withParts(async (parts) => {
      if (upload) {
        transfers.release(path);
        parts.defer(() => rm(path, { force: true }));
      }
      const file = await stateOf(path);
      const namespace = (origin?.kind === 'remote' ? remotes.recordOf(origin.id)?.namespace : null) ?? '';
      const known = [...this.#opened].find(([, each]) =>
        isDeepStrictEqual([each.file, each.origin, each.namespace], [file, origin, namespace]),
      );
      if (known) {
        await this.#all.release(parts);
        return known[0];
      }
      const onProgress = (fraction: number) =>
        progress({ done: Math.round(fraction * file.size), total: file.size, unit: 'bytes' });
      const { endpoint, facts, ended } = parts.add(
        await openSnapshot(launcher, file.path, { signal, onProgress }),
      );
      const { id } = parts.add(
        remotes.openSnapshot(endpoint, {
          name: upload?.name ?? basename(file.path),
          path: upload ? null : file.path,
          modifiedAt: upload?.modifiedAt ?? file.modifiedAt,
          size: file.size,
          namespace,
          origin: origin ?? null,
          revision: String(facts.revision),
          compactedRevision: String(facts.compactedRevision),
          keys: facts.keys,
          etcd: facts.version,
          hasChecksum: facts.hasChecksum,
        }),
      );
      this.#opened.set(id, { file, origin, namespace, parts });
      void ended.then(() => this.close(id));
      return id;
    }).catch((error: unknown) => {
      throw upload ? naming(upload.name, error) : error;
    });
  }

  /** See `snapshots.hold` of the contract. */
  hold(path: string, options: OpenOptions): Promise<Disposable & { readonly id: string }> {
    const { launcher, remotes } = this.needs;
    return this.#withParts(async (parts) => {
      const { endpoint } = parts.add(await openSnapshot(launcher, withHome(path), options));
      const { id } = parts.add(
        remotes.open({ endpoints: [endpoint], tls: null, user: null, access: 'read-only' }),
      );
      return { id, dispose: () => this.#all.release(parts) };
    });
  }

  /** The path of an open snapshot; null for any other connection. Throws SNAPSHOT_CHANGED when the file is no longer what was opened. */
  async pathOf(id: string): Promise<string | null> {
    const file = this.#opened.get(id)?.file;
    if (!file) return null;
    if (!isDeepStrictEqual(await stateOf(file.path), file))
      throw new Failure('SNAPSHOT_CHANGED', { path: file.path });
    return file.path;
  }

  async close(id: string): Promise<void> {
    const opened = this.#opened.get(id);
    this.#opened.delete(id);
    if (opened) await this.#all.release(opened.parts);
  }

  dispose(): Promise<void> {
    this.#opened.clear();
    return this.#all.dispose();
  }

  /** What `open` adds to `parts` is disposed of when it fails, and at the latest with this object. */
  async #withParts<T>(open: (parts: DisposableStore) => Promise<T>): Promise<T> {
    const parts = this.#all.add(new DisposableStore());
    try {
      return await open(parts);
    } catch (error) {
      await this.#all.release(parts);
      throw error;
    }
  }
}

async function stateOf(typed: string): Promise<FileState> {
  const path = resolve(withHome(typed));
  const { size, mtime } = await withFileFailures(path, 'read', () => stat(path));
  return { path, size, modifiedAt: mtime.toISOString() };
}

/** The user knows an upload by its name, not by where the engine keeps it. */
function naming(name: string, error: unknown): unknown {
  if (!isFailure(error) || error.value.code !== 'SNAPSHOT_UNUSABLE') return error;
  return new Failure('SNAPSHOT_UNUSABLE', { ...error.value.data, path: name }, { cause: error });
}
