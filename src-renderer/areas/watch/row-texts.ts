import { toText } from '@shared/bytes';
import type { FormatName, ValuePreview } from '@shared/contract/values';
import type { CutBytes, EventPreviews, EventRow } from '@shared/contract/watch';
import { computed, onWatcherCleanup, shallowRef, watch } from 'vue';
import { engine } from '../../rpc/engine';
import { formatBytes } from '../../words/format';
import { isBinary, shortText } from './event-text';

/** A row that passes faster than this is not decoded, so a storm of events costs no more. Milliseconds. */
const IN_SIGHT_MS = 120;
const NONE: EventPreviews = { value: null, previous: null };

/** An event's values in a row, and the formats that the shown one was decoded from. */
export interface RowTexts {
  readonly value: string | null;
  readonly previous: string | null;
  readonly steps: readonly FormatName[];
}

/** A binary value shows its size until the engine has decoded it, and its escaped bytes if it has no known format. */
export function useRowTexts(watchId: () => string, event: () => EventRow | null) {
  const binarySeq = computed(() => {
    const row = event();
    return row && [row.value, row.previous].some((side) => side && isBinary(side)) ? row.seq : null;
  });
  const previews = shallowRef<EventPreviews | null>(null);
  async function load(seq: number, signal: AbortSignal): Promise<void> {
    const found = await engine.watch.previews({ watch: watchId(), seq }, { signal }).catch(() => NONE);
    if (!signal.aborted) previews.value = found;
  }
  watch(
    [binarySeq, watchId],
    ([seq]) => {
      previews.value = null;
      if (seq === null) return;
      const abort = new AbortController();
      const timer = setTimeout(() => void load(seq, abort.signal), IN_SIGHT_MS);
      onWatcherCleanup(() => {
        clearTimeout(timer);
        abort.abort();
      });
    },
    { immediate: true },
  );

  return computed((): RowTexts => {
    const { value = null, previous = null } = event() ?? {};
    if (binarySeq.value !== null && !previews.value) {
      const size = formatBytes((value ?? previous)?.size ?? 0);
      return { value: value && size, previous: value ? null : size, steps: [] };
    }
    const decoded = previews.value ?? NONE;
    return {
      value: textOf(value, decoded.value),
      previous: textOf(previous, decoded.previous),
      steps: (value ? decoded.value : decoded.previous)?.steps ?? [],
    };
  });
}

function textOf(stored: CutBytes | null, preview: ValuePreview | null): string | null {
  if (!preview?.steps.length) return stored && shortText(stored);
  return toText(new TextEncoder().encode(preview.line));
}
