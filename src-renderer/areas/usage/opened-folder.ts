import { startsWith } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Measure, UsageFolder, UsageScan } from '@shared/contract/usage';
import { defineStore } from 'pinia';
import { computed, shallowReactive, shallowRef, watch } from 'vue';
import { engine } from '../../rpc/engine';

interface Opened {
  /** The folders that the user went down into, from the top. */
  readonly trail: readonly Uint8Array[];
  readonly by: Measure;
}

const AT_FIRST: Opened = { trail: [], by: 'bytes' };

/** Kept for each connection, so that Back from Keys returns to the same folder. */
const useOpened = defineStore('usage', () => ({ opened: shallowReactive(new Map<string, Opened>()) }));

/** The folder of a scan that the user looks at, and its rows. */
export function useOpenedFolder(connection: ConnectionRef, scan: () => UsageScan) {
  const all = useOpened().opened;
  const id = JSON.stringify(connection);
  const opened = computed(() => all.get(id) ?? AT_FIRST);
  /** The listing, with the path and the measure that were asked for. */
  const folder = shallowRef<(UsageFolder & { readonly by: Measure }) | null>(null);
  const error = shallowRef<unknown>(null);

  watch(
    [opened, () => scan().at],
    async ([{ trail, by }], _before, onCleanup) => {
      const abort = new AbortController();
      onCleanup(() => abort.abort());
      try {
        const path = trail.at(-1) ?? new Uint8Array();
        const listed = await engine.usage.folder({ connection, path, by }, { signal: abort.signal });
        if (abort.signal.aborted) return;
        // The folder is not in this scan.
        if (!startsWith(listed.path, path)) goUpTo(trail.length - 1);
        else [folder.value, error.value] = [{ ...listed, path, by }, null];
      } catch (failure) {
        if (!abort.signal.aborted) error.value = failure;
      }
    },
    { immediate: true },
  );

  /** Keeps that many folders of the trail. */
  function goUpTo(length: number): void {
    all.set(id, { ...opened.value, trail: opened.value.trail.slice(0, length) });
  }

  return {
    opened,
    folder,
    error,
    goUpTo,
    enter: (path: Uint8Array) => all.set(id, { ...opened.value, trail: [...opened.value.trail, path] }),
    rankBy: (by: Measure) => all.set(id, { ...opened.value, by }),
  };
}
