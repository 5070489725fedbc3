import type { FailureValue } from '@shared/contract/base/failures';
import { CONNECTION_FILE_LIMITS, type ImportPreview } from '@shared/contract/connection-files';
import { computed, ref, shallowRef, watch } from 'vue';
import { useRemotes } from '../../../connection/remotes';
import { engine } from '../../../rpc/engine';

/** The import of one file: its preview, which follows the saved connections, and the user's choice. */
export function useConnectionImport() {
  const remotes = useRemotes();
  const file = shallowRef<{ readonly name: string; readonly content: Uint8Array } | null>(null);
  const preview = shallowRef<ImportPreview | null>(null);
  const error = shallowRef<unknown>(null);
  const isBusy = ref(false);
  /** What the user has checked or unchecked, by position. */
  const toggled = ref(new Map<number, boolean>());
  /** Why connections could not be saved, by position. */
  const failures = shallowRef<ReadonlyMap<number, FailureValue | null>>(new Map());

  const entries = computed(() => preview.value?.entries ?? []);
  /** A connection that is already saved is left out unless the user asks for it. */
  const chosen = computed(() =>
    entries.value.flatMap((entry, at) =>
      entry.kind === 'ready' && (toggled.value.get(at) ?? entry.savedAs === null) ? [at] : [],
    ),
  );

  /** undefined when it fails. */
  async function attempt<T>(work: () => Promise<T>): Promise<T | undefined> {
    isBusy.value = true;
    error.value = null;
    try {
      return await work();
    } catch (reason) {
      error.value = reason;
      return undefined;
    } finally {
      isBusy.value = false;
    }
  }

  async function look(): Promise<void> {
    const sent = file.value;
    const found = sent && (await engine.connectionFiles.preview(sent));
    if (sent === file.value) preview.value = found;
  }
  watch(
    () => remotes.connections.length,
    () => void (preview.value && !isBusy.value && attempt(look)),
  );

  async function read(picked: File): Promise<void> {
    file.value = preview.value = null;
    toggled.value = new Map();
    failures.value = new Map();
    if (picked.size > CONNECTION_FILE_LIMITS.bytes) {
      error.value = { code: 'CONNECTION_FILE_TOO_LARGE', data: { path: picked.name } } satisfies FailureValue;
      return;
    }
    await attempt(async () => {
      file.value = { name: picked.name, content: new Uint8Array(await picked.arrayBuffer()) };
      await look();
    });
  }

  /** Imports the chosen connections. Returns how many were saved, and whether nothing is left to look at. */
  function submit(): Promise<{ readonly saved: number; readonly isDone: boolean } | undefined> {
    return attempt(async () => {
      const results = file.value
        ? await engine.connectionFiles.import({ ...file.value, chosen: chosen.value })
        : [];
      const saved = results.filter(({ failure }) => failure === null);
      failures.value = new Map(results.map(({ at, failure }) => [at, failure]));
      for (const { at } of saved) toggled.value.set(at, false);
      await look();
      const awaitsReview = entries.value.some(
        (entry) => (entry.kind === 'runs' || entry.kind === 'incomplete') && entry.savedAs === null,
      );
      return { saved: saved.length, isDone: saved.length === results.length && !awaitsReview };
    });
  }

  function toggle(at: number): void {
    toggled.value.set(at, !chosen.value.includes(at));
  }
  return { file, preview, error, isBusy, chosen, failures, read, toggle, submit };
}
