import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type KeyPreview, MAX_PREVIEWS } from '@shared/contract/contents';
import type { TreeRow } from '@shared/contract/keys';
import { onScopeDispose, shallowReactive, type ShallowRef, shallowRef, watch } from 'vue';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import { onBindingsChange } from '../../../values/bindings';

export interface ValuePreviews {
  /**
   * What a list shows of a row beside its name: undefined while it is read or cannot be, null when it has no value.
   * Reactive. Each render of the list must ask for all of its rows: only those are kept up to date.
   */
  readonly of: (row: TreeRow) => KeyPreview | null | undefined;
  /** Reads any rows now, drawn or not. */
  readonly read: (rows: readonly TreeRow[]) => Promise<(KeyPreview | null)[]>;
  /** What was read lately, by the key as text. */
  readonly known: Readonly<ShallowRef<ReadonlyMap<string, KeyPreview | null>>>;
  /** Why the latest read failed; null when it did not. */
  readonly error: Readonly<ShallowRef<unknown>>;
  /** The keys that are left out, because a value took too long or is too large. Reactive. */
  readonly skipped: ReadonlySet<string>;
  /** Reads those, too, and from now on waits for every value. */
  readonly loadSkipped: () => void;
}

/** A key is read only after it has been visible this long, so fast scrolling reads nothing. Milliseconds. */
const VISIBLE_MS = 80;
/** While a cluster keeps changing, keys are read again after this long. Milliseconds. */
const AGAIN_MS = 1000;
/** Nobody asked for a preview, so one value must not fill a slow link for longer than this. Milliseconds. */
const PREVIEW_MS = 10_000;
/** With more keys than this, those that are out of view are forgotten. */
const MAX_KNOWN = 1000;

/** A key that is too long to be opened has only its start in the row. */
const hasValue = (row: TreeRow) => row.kind !== 'folder' && row.size === undefined;

/** Previews, metadata and JSON fields of the keys that a list shows, kept up to date until the effect scope ends. */
export function useValuePreviews(
  connection: ConnectionRef,
  fields: () => readonly string[] = () => [],
): ValuePreviews {
  const known = shallowRef<ReadonlyMap<string, KeyPreview | null>>(new Map());
  const error = shallowRef<unknown>(null);
  const abort = new AbortController();
  /** The keys of the latest render. */
  let drawn = new Map<string, Uint8Array>();
  let isDrawing = false;
  /** The keys that were read since the cluster changed. */
  const fresh = new Set<string>();
  /** The mod revisions at which keys need no new read. */
  let revisions = new Map<string, string | undefined>();
  /** When each key was last answered. The oldest go first, or changes would keep the last rows waiting on a slow link. */
  const answeredAt = new Map<string, number>();
  const skipped = shallowReactive(new Set<string>());
  let previewMs: number | undefined = PREVIEW_MS;
  let reading: ReturnType<typeof setTimeout> | undefined;
  let again: ReturnType<typeof setTimeout> | undefined;

  const ask = (keys: { key: Uint8Array; known: string | null }[], withinMs?: number) =>
    engine.keys.contents.valuePreviews(
      { connection, keys, fields: [...fields()], withinMs },
      { signal: abort.signal },
    );

  function schedule(): void {
    const wanted =
      reading === undefined ? [...drawn].filter(([id]) => !fresh.has(id) && !skipped.has(id)) : [];
    if (wanted.length === 0 || abort.signal.aborted) return;
    reading = setTimeout(() => {
      const batch = wanted
        .filter(([id]) => drawn.has(id))
        .sort(([a], [b]) => (answeredAt.get(a) ?? 0) - (answeredAt.get(b) ?? 0))
        .slice(0, MAX_PREVIEWS);
      void refresh(batch)
        .catch((failure: unknown) => {
          error.value = failure;
          // A watch outlives its password, so a list can be live while its values are old.
          if (state.value?.phase.kind === 'live') forget(batch.map(([id]) => id));
        })
        .finally(() => {
          reading = undefined;
          schedule();
        });
    }, VISIBLE_MS);
  }

  async function refresh(batch: readonly [string, Uint8Array][]): Promise<void> {
    if (batch.length === 0) return;
    const readAt = revisions;
    for (const [id] of batch) fresh.add(id);
    const found = await ask(
      batch.map(([id, key]) => ({ key, known: readAt.get(id) ?? null })),
      previewMs,
    );
    error.value = null;
    for (const [id] of batch.slice(0, found.length)) answeredAt.set(id, performance.now());
    for (const [id] of batch.slice(found.length)) {
      fresh.delete(id);
      // The neighbours of a large value are often large, too.
      if (found.includes('slow') && !known.value.has(id)) skipped.add(id);
    }
    if (found.every((each) => each === 'unchanged')) return;
    const next = new Map(known.value);
    for (const [at, [id]] of batch.entries()) {
      const now = found[at];
      if (now === 'slow') {
        skipped.add(id);
        for (const each of [next, readAt]) each.delete(id);
      } else if (now !== undefined && now !== 'unchanged') {
        next.set(id, now);
        readAt.set(id, now?.modRevision);
      }
    }
    const forgotten = next.size > MAX_KNOWN ? [...next.keys()].filter((id) => !drawn.has(id)) : [];
    for (const id of forgotten) for (const each of [next, fresh, revisions, answeredAt]) each.delete(id);
    known.value = next;
  }

  function forget(ids: readonly string[]): void {
    const next = new Map(known.value);
    for (const id of ids) for (const each of [next, revisions]) each.delete(id);
    known.value = next;
  }

  /** Keeps the old previews until new ones arrive. The next render reports which keys are still visible. */
  function readAgain(): void {
    clearTimeout(again);
    again = undefined;
    fresh.clear();
    drawn = new Map();
    known.value = new Map(known.value);
  }
  const { state } = useLiveOf(
    () => connection,
    (to, signal) => engine.keys.status({ connection: to }, { signal }),
  );
  watch(
    [() => state.value?.revision, () => state.value?.phase.kind],
    () => (again ??= setTimeout(readAgain, AGAIN_MS)),
  );
  // A value may have been slow only because of an outage.
  watch(
    () => state.value?.phase.kind === 'resuming',
    () => skipped.clear(),
  );
  /** A known revision says nothing about another history, other fields or another schema. */
  function reload(): void {
    revisions = new Map();
    readAgain();
  }
  watch([() => state.value?.relisted?.at, () => fields().join()], reload);
  onBindingsChange(() => connection, reload);
  onScopeDispose(() => {
    clearTimeout(again);
    clearTimeout(reading);
    abort.abort();
  });

  return {
    of(row) {
      if (!hasValue(row)) return null;
      if (!isDrawing) {
        [isDrawing, drawn] = [true, new Map<string, Uint8Array>()];
        queueMicrotask(() => {
          isDrawing = false;
          schedule();
        });
      }
      const id = toText(row.path);
      drawn.set(id, row.path);
      return known.value.get(id);
    },
    async read(rows) {
      const found = new Map<TreeRow | undefined, KeyPreview | null>();
      for (const left = rows.filter(hasValue); left.length > 0;) {
        const batch = left.slice(0, MAX_PREVIEWS);
        const answers = await ask(batch.map(({ path }) => ({ key: path, known: null })));
        for (const answer of answers) found.set(left.shift(), typeof answer === 'string' ? null : answer);
      }
      return rows.map((row) => found.get(row) ?? null);
    },
    known,
    error,
    skipped,
    loadSkipped() {
      previewMs = undefined;
      skipped.clear();
      readAgain();
    },
  };
}
