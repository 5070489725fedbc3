import { access } from 'node:fs/promises';
import { Failure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { copy, copyOf, erase } from '../data/folders';
import { isUnused } from '../data/missing-data';
import type { LocalNode } from '../node/node';

/** What it needs of its cluster. */
interface DamagedIn {
  /** Keeps other actions off a node. */
  readonly during: (node: string, work: () => Promise<void>) => Promise<void>;
  /** Throws when the cluster's etcd is gone, or could not start the node with the data in `folder`. */
  readonly refuseCopy: (node: LocalNode, folder: string) => Promise<void>;
  /** Does nothing for a node that has no process. */
  readonly kill: (node: LocalNode) => Promise<void>;
  readonly forgetAnswers: (node: LocalNode) => void;
  readonly start: (node: LocalNode) => Promise<void>;
  readonly save: () => Promise<void>;
}

/** Simulates faults of a node's data: its disk dies, or an old backup takes its place. */
export class DataFaults {
  readonly #cluster: DamagedIn;

  constructor(cluster: DamagedIn) {
    this.#cluster = cluster;
  }

  /** Kills a node, and deletes its data. */
  lose(node: LocalNode): Promise<void> {
    return this.#cluster.during(node.name, async () => {
      await this.#cluster.kill(node);
      await erase(node.dataFolder);
    });
  }

  /**
   * Copies the data of a node as it is on the disk now. One that runs is paused meanwhile. Throws NODE_NOT_RUNNING for one that
   * has never run.
   */
  keepCopy(node: LocalNode): Promise<void> {
    return this.#cluster.during(node.name, async () => {
      if (isUnused(node.dataFolder)) throw new Failure('NODE_NOT_RUNNING', { node: node.name });
      const work = () => copy(node.dataFolder, copyOf(node.dataFolder));
      await (node.process?.pausedSince === null ? this.#whilePaused(node, work) : work());
      node.notes.noteCopy(new Date().toISOString());
    });
  }

  /** Refuses all writes of a node until it ends, which etcd does at the first one. See `LocalNode.failDisk`. */
  failDisk(node: LocalNode): Promise<void> {
    return this.#cluster.during(node.name, () => node.failDisk());
  }

  /**
   * Kills a node, and starts it with the copy in place of its data. Changes nothing when the copy is gone or retired, or when the
   * cluster's etcd could not start with it.
   */
  useCopy(node: LocalNode): Promise<void> {
    return this.#cluster.during(node.name, async () => {
      if (!node.record.copiedAt) throw new Failure('NOT_FOUND', { what: 'copy', name: node.name });
      await withFileFailures(copyOf(node.dataFolder), 'read', () => access(copyOf(node.dataFolder)));
      await this.#cluster.refuseCopy(node, copyOf(node.dataFolder));
      await this.#cluster.kill(node);
      await copy(copyOf(node.dataFolder), node.dataFolder);
      this.#cluster.forgetAnswers(node);
      await this.#cluster.start(node);
    });
  }

  async #whilePaused(node: LocalNode, work: () => Promise<void>): Promise<void> {
    node.noteCopying(true);
    try {
      await this.#cluster.save();
      await node.setPaused(true);
      await work().finally(() => node.setPaused(false));
    } finally {
      node.noteCopying(false);
    }
  }
}

/** A copy of a node's data has the old member list. A node started on it could wait for members that are gone, or elect itself alone. */
export function retireCopies(nodes: readonly LocalNode[]): void {
  for (const node of nodes) if (node.record.copiedAt) node.notes.noteCopy(undefined);
}
