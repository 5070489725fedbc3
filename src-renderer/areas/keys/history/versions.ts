import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type HistoryRow, type KeyVersion, MAX_VERSIONS } from '@shared/contract/history';
import { onScopeDispose, shallowReactive, shallowRef } from 'vue';
import { engine } from '../../../rpc/engine';

export type VersionRow = Extract<HistoryRow, { kind: 'version' }>;

/** A version is read only after it has been visible this long, so fast scrolling reads nothing. Milliseconds. */
const VISIBLE_MS = 40;
/** With more versions than this, all are forgotten, and the visible ones are read again. */
const MAX_KNOWN = 5000;

const idOf = (created: string, version: number) => `${created} ${version}`;

/** The revisions and previews of the versions that a list shows, until the effect scope ends. */
export function useVersions(connection: ConnectionRef, key: Uint8Array) {
  const known = shallowReactive(new Map<string, KeyVersion>());
  const error = shallowRef<unknown>(null);
  const abort = new AbortController();
  /** The rows of the latest render, newest first. */
  let drawn: VersionRow[] = [];
  let isDrawing = false;
  let reading: ReturnType<typeof setTimeout> | undefined;
  onScopeDispose(() => {
    clearTimeout(reading);
    abort.abort();
  });

  const peek = ({ created, version }: VersionRow) => known.get(idOf(created, version));

  async function read({ created, version, upTo }: VersionRow, count: number): Promise<void> {
    // The next version tells where this one is, which saves a search.
    const next = known.get(idOf(created, version + 1));
    const place = { created, version, upTo: next ? String(BigInt(next.revision) - 1n) : upTo };
    const found = await engine.history.versions(
      { connection, key, ...place, count },
      { signal: abort.signal },
    );
    if (known.size > MAX_KNOWN) known.clear();
    for (const each of found) known.set(idOf(created, each.version), each);
  }

  async function readDrawn(): Promise<void> {
    for (;;) {
      const missing = drawn.filter((row) => !peek(row));
      const [first] = missing;
      if (!first) return;
      const run = missing.filter(
        (row, at) => row.created === first.created && row.version === first.version - at,
      );
      await read(first, Math.min(run.length, MAX_VERSIONS));
    }
  }

  function schedule(): void {
    isDrawing = false;
    if (error.value !== null || abort.signal.aborted) return;
    reading ??= setTimeout(() => {
      void readDrawn()
        .catch((failure: unknown) => (error.value = failure))
        .finally(() => (reading = undefined));
    }, VISIBLE_MS);
  }

  return {
    /** Why a read failed. Nothing more is read until `forget`. */
    error,
    /** Undefined while it is read. Reactive. Each render of the list must ask for all of its rows. */
    of(row: VersionRow): KeyVersion | undefined {
      if (!isDrawing) {
        [isDrawing, drawn] = [true, []];
        queueMicrotask(schedule);
      }
      drawn.push(row);
      return peek(row);
    },
    /** The revision of any version, visible or not. */
    async revisionOf(row: VersionRow): Promise<string> {
      if (!peek(row)) await read(row, 1);
      return peek(row)?.revision ?? row.upTo;
    },
    forget(): void {
      error.value = null;
      known.clear();
      schedule();
    },
  };
}
