import type { ConnectionSource, FileSource, FileSummary, KeyFile, KeySource } from '@shared/contract/sources';
import type { Disposable } from '../base/lifecycle';
import type { Connections } from '../connections/connections';
import { type FindHits, openConnection } from './open-connection';
import type { OpenConnection, OpenFile, OpenSource, SourceOpener } from './source';
import { Transfers } from './transfers';

/** Opens sources of keys for all areas. */
export class Sources implements SourceOpener, Disposable {
  #findHits: FindHits = () => null;

  constructor(
    readonly transfers: Transfers,
    private readonly connections: Pick<Connections, 'client'>,
  ) {}

  /** `folder` is for temporary files; what it holds is deleted. */
  static async open(folder: string, connections: Pick<Connections, 'client'>): Promise<Sources> {
    const transfers = new Transfers(folder);
    await transfers.clear();
    return new Sources(transfers, connections);
  }

  /** The area that runs searches says here how to get their hits. */
  findHitsWith(findHits: FindHits): void {
    this.#findHits = findHits;
  }

  open(source: ConnectionSource, signal: AbortSignal): Promise<OpenConnection>;
  open(source: FileSource, signal: AbortSignal): Promise<OpenFile & { readonly summary: FileSummary }>;
  open(source: KeySource, signal: AbortSignal): Promise<OpenSource>;
  async open(source: KeySource, signal: AbortSignal): Promise<OpenSource> {
    if (source.kind === 'connection') {
      const client = this.connections.client(source.connection);
      return openConnection(source, { client, findHits: this.#findHits, signal });
    }
    const { openFile } = await import('./open-file');
    return openFile(source, await this.transfers.newPath(), signal);
  }

  /** Tells a file's format from its name and its beginning. */
  async recognise(file: KeyFile) {
    return (await import('./open-file')).recogniseFile(file);
  }

  dispose(): Promise<void> {
    return this.transfers.clear();
  }
}
