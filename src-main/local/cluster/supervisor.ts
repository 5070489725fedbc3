import { errorText } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { pause } from '../../base/live';
import type { Log } from '../../base/log';
import type { LocalNode } from '../node/node';
import type { ProcessTable } from '../process/process-table';

/** What it looks after. */
interface Supervised {
  readonly nodes: readonly LocalNode[];
  readonly watch: { observe(): void };
  /** Looks at the folders of the nodes that do not run. */
  lookAtFolders?(): void;
}

/** How often it checks that the data of stopped nodes is still there. Milliseconds. */
const FOLDERS_EVERY_MS = 2000;

/** Once all nodes have served for this long, it looks less often, but still well within the default election timeout. Milliseconds. */
const [QUIET_AFTER_MS, QUIET_EVERY_MS] = [10_000, 600];

/**
 * Polls the processes of all living nodes, as often as the system's table allows. This finds what the system does
 * not report: somebody else paused or resumed a process, an adopted process ended, the time to start is over. Runs
 * from construction to `dispose`.
 */
export class Supervisor implements Disposable {
  readonly #table: ProcessTable;
  readonly #clusters: () => Iterable<Supervised>;
  readonly #log: Log;
  readonly #end = new AbortController();
  readonly #loop: Promise<void>;
  #foldersAt = 0;
  #troubledAt = performance.now();

  constructor(table: ProcessTable, clusters: () => Iterable<Supervised>, log: Log) {
    this.#table = table;
    this.#clusters = clusters;
    this.#log = log;
    this.#loop = this.#run();
  }

  dispose(): Promise<void> {
    this.#end.abort();
    return this.#loop;
  }

  async #run(): Promise<void> {
    const { signal } = this.#end;
    for (;;) {
      const isQuiet = performance.now() - this.#troubledAt > QUIET_AFTER_MS;
      await pause(Math.max(this.#table.intervalMs, isQuiet ? QUIET_EVERY_MS : 0), signal);
      if (signal.aborted) return;
      try {
        await this.#look();
      } catch (error) {
        this.#log.warn('the process table could not be read', { reason: errorText(error) });
      }
    }
  }

  async #look(): Promise<void> {
    const clusters = [...this.#clusters()];
    const living = clusters.flatMap(({ nodes }) =>
      nodes.flatMap((node) =>
        node.process && isLookedAt(node.process) ? { node, process: node.process } : [],
      ),
    );
    if (living.length > 0) {
      const pids = living.map(({ process }) => process.pid);
      const found = this.#table.glance?.(pids) ?? (await this.#table.look(pids));
      for (const { node, process } of living) node.seen(process, found.get(process.pid));
    }
    for (const cluster of clusters) cluster.watch.observe();
    if (living.some(({ node }) => !node.serves)) this.#troubledAt = performance.now();
    if (performance.now() - this.#foldersAt < FOLDERS_EVERY_MS) return;
    this.#foldersAt = performance.now();
    for (const cluster of clusters) cluster.lookAtFolders?.();
  }
}

/** On Windows no process can be paused, and a child's end is reported, so a look would waste half a second. */
function isLookedAt({ adopted }: { readonly adopted: boolean }): boolean {
  return adopted || process.platform !== 'win32';
}
