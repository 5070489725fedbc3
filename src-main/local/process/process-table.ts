import type { ProcessEntry } from './process-entry';

/** The processes that run as the user of this app. Another user may start one that looks like a node of ours. */
export interface ProcessTable {
  /** How often to look at it, depending on what a look costs. Milliseconds. */
  readonly intervalMs: number;
  /** Every process that could be one of our etcds, judged by its command line. */
  list(): Promise<readonly ProcessEntry[]>;
  /** The entries of those pids that exist, zombies included. */
  look(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessEntry>>;
  /** As `look`, for one caller that polls. The command and program of an entry may be two seconds old. */
  glance?(pids: readonly number[]): ReadonlyMap<number, ProcessEntry>;
  /**
   * Whether the process works in another folder than the one that has this path now, such as one that was renamed or
   * removed since. Missing where the system does not tell.
   */
  worksElsewhere?(pid: number, folder: string): boolean;
}
