import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { UnreadableState } from '@shared/contract/local';
import { LocalNode } from '../node/node';
import type { ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import type { UnreadableRecord } from '../record/record-store';
import { ownProcesses } from './own-processes';

interface Around {
  readonly table: ProcessTable;
  readonly changed: () => void;
}

/** A cluster whose record cannot be used, with the processes that are provably its own. */
export class UnreadableCluster {
  readonly folder: string;
  /** Null when its record does not tell. */
  readonly name: string | null;
  readonly nodes: readonly LocalNode[];
  /** What a supervisor asks of a cluster: nobody asks these members anything. */
  readonly watch = { observe: () => undefined };
  #record: UnreadableRecord;

  /** Adopts its nodes among `processes`; calls `changed` when one of them ends or is being ended. */
  constructor(record: UnreadableRecord, processes: readonly ProcessEntry[], { table, changed }: Around) {
    this.folder = record.folder;
    this.name = record.name ?? null;
    this.#record = record;
    const events = { changed, recordChanged: () => undefined, ended: () => undefined };
    this.nodes = ownProcesses(record.folder, processes, table).map(({ entry, identity }) => {
      const unknown = { clientPort: 0, peerPort: 0, fate: { kind: 'running' }, logOffset: 0 } as const;
      const node = new LocalNode(
        { name: identity.name, ...unknown },
        { clusterFolder: record.folder, electionMs: () => 0, table, events },
      );
      node.adopt(entry, identity);
      return node;
    });
  }

  /** The ports that it needs once it is repaired, each with its name. */
  get ports(): readonly (readonly [number, string])[] {
    return (this.#record.ports ?? []).map((port) => [port, this.name ?? basename(this.folder)]);
  }

  get state(): UnreadableState {
    const { folder, problem, keepRunning } = this.#record;
    const nodes = this.nodes.flatMap(({ name, process }) => (process ? { name, pid: process.pid } : []));
    return { folder, problem, nodes, ...(keepRunning && nodes.length > 0 && { keepRunning }) };
  }

  /** No later start could find its nodes without their folder, so they end when the app closes. */
  noteFolderGone(): void {
    this.#record = { ...this.#record, problem: { kind: 'gone' }, keepRunning: false };
  }

  /** Ends its processes: SIGTERM, SIGKILL after 4 s. Throws NODE_NOT_ENDED when one survives. */
  async stop(): Promise<void> {
    const ends = await Promise.allSettled(this.nodes.map((node) => node.stop()));
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }

  /** Called when the app closes: as for any other cluster. */
  async close(): Promise<void> {
    if (!this.#record.keepRunning) await this.stop();
  }
}

/** The unreadable clusters after a reload. One whose folder is gone stays as long as it has processes. */
export function unreadableNow(
  before: readonly UnreadableCluster[],
  records: readonly UnreadableRecord[],
  processes: readonly ProcessEntry[],
  around: Around,
): UnreadableCluster[] {
  const gone = before.filter(({ folder, state }) => state.nodes.length > 0 && !existsSync(folder));
  for (const each of gone) each.noteFolderGone();
  const others = records.filter(({ folder }) => !gone.some((each) => each.folder === folder));
  return [...others.map((each) => new UnreadableCluster(each, processes, around)), ...gone];
}
