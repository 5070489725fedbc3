import type { FSWatcher } from 'node:fs';
import { watch } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Disposable } from '../base/lifecycle';

/** How long a change can go unnoticed where the system does not report it (inotify exhausted, a network folder). */
const POLL_UNWATCHED_MS = 250;
/**
 * With reports, polling is only a safety net: it notices when the folder is created, and changes that a report
 * missed.
 */
const POLL_WATCHED_MS = 1000;
/** About a frame, so that the winner of an election is shown when it wins. */
const POLL_APPENDS_MS = 20;

export interface FileWatch extends Disposable {
  /**
   * Says whether a writer has the file open. macOS and Windows do not report its appends until it closes the file, so there the
   * file is polled quickly meanwhile.
   */
  expectAppends(expected: boolean): void;
}

/**
 * Calls `changed` when the file at `path` may have changed: within about a millisecond of a write where the system
 * reports changes in its folder, else at the next poll. Neither the file nor the folder need exist yet.
 */
export function watchFile(path: string, changed: () => void): FileWatch {
  const folder = dirname(path);
  const name = basename(path);
  let watcher: FSWatcher | null = null;
  let timer: NodeJS.Timeout | undefined;
  let missesAppends = false;

  const close = () => {
    watcher?.close();
    watcher = null;
  };
  const tryToWatch = () => {
    try {
      watcher = watch(folder, { persistent: false }, (event, about) => {
        if (about === null || about === name) changed();
        // An event about the folder itself: it was moved or deleted, and the watcher with it.
        if (event === 'rename' && about === basename(folder)) close();
      });
      watcher.on('error', close);
    } catch {
      watcher = null;
    }
  };
  const poll = () => {
    if (!watcher) tryToWatch();
    changed();
    const usualMs = watcher ? POLL_WATCHED_MS : POLL_UNWATCHED_MS;
    timer = setTimeout(poll, missesAppends ? POLL_APPENDS_MS : usualMs);
    timer.unref();
  };
  poll();
  return {
    expectAppends: (expected) => {
      if (process.platform === 'linux' || expected === missesAppends) return;
      missesAppends = expected;
      clearTimeout(timer);
      poll();
    },
    dispose: () => {
      close();
      clearTimeout(timer);
    },
  };
}
