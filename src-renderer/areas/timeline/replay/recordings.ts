import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isRecordingStart, MAX_IMPORTED } from '@shared/contract/timeline';
import { LineCount, LineDecoder } from '@shared/log-lines';
import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { usePendingActions } from '../../../actions/pending-actions';
import { uploadFile } from '../../../app/upload';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { showToast } from '../../../ui/overlays/toast';

/** Counting the lines in this many bytes takes less than a frame. */
const COUNTED_AT_ONCE = 2 ** 21;

/** What a window does with recordings. */
export const useRecordings = defineStore('recordings', () => {
  const { run, busy } = usePendingActions();
  /** The ID of the one that is open. */
  const chosen = ref<string | null>(null);
  /** The import under way, with the share of its bytes that is sent. */
  const importing = shallowRef<{ readonly sent: number; readonly cancel: () => void } | null>(null);
  /** Why the last import failed. */
  const error = shallowRef<unknown>(null);

  async function open(files: readonly File[]): Promise<void> {
    if (importing.value || files.length === 0) return;
    const total = files.reduce((sum, { size }) => sum + size, 0);
    error.value = null;
    if (total === 0 || total > MAX_IMPORTED) {
      error.value = { code: 'IMPORT_REFUSED', data: { why: total === 0 ? 'no-json' : 'too-large' } };
      return;
    }
    const abort = new AbortController();
    const progress = (bytes: number) =>
      (importing.value = { sent: bytes / total, cancel: () => abort.abort() });
    try {
      progress(0);
      if (await hasTooManyLines(files, abort.signal))
        error.value = { code: 'IMPORT_REFUSED', data: { why: 'too-large' } };
      else chosen.value = await send(files, abort.signal, progress);
    } catch (failure) {
      // The browser refuses to read a folder, or a file that has changed since it was chosen.
      const known =
        failure instanceof DOMException ? { code: 'IMPORT_REFUSED', data: { why: 'unreadable' } } : failure;
      if (!abort.signal.aborted) error.value = known;
    } finally {
      importing.value = null;
    }
  }

  return {
    chosen,
    importing,
    error,
    open,
    isSaving: computed(() => busy('save recording')),
    save: (connection: ConnectionRef, name: string) =>
      run('save recording', async () => {
        chosen.value = (await engine.timeline.recordings.save({ connection, name })).id;
        showToast({ tone: 'ok', title: t('replay.saved'), text: t('replay.savedText') });
      }),
    remove: (id: string) => run(`delete recording ${id}`, () => engine.timeline.recordings.remove({ id })),
  };
});

/** Sending takes far longer than counting. The engine counts again, because only it unpacks gzip. */
async function hasTooManyLines(files: readonly File[], signal: AbortSignal): Promise<boolean> {
  const count = new LineCount();
  for (const file of files) {
    // A recording has limits of its own.
    if (isRecordingStart(await file.slice(0, 40).text())) return false;
    const decoder = new LineDecoder({ fatal: false });
    for (let at = 0; at < file.size; at += COUNTED_AT_ONCE) {
      const bytes = new Uint8Array(await file.slice(at, at + COUNTED_AT_ONCE).arrayBuffer());
      signal.throwIfAborted();
      for (const line of decoder.push(bytes)) count.add(line);
      if (count.isTooHigh) return true;
    }
  }
  return false;
}

/** Returns the ID of the recording that the files make. */
async function send(
  files: readonly File[],
  signal: AbortSignal,
  progress: (bytes: number) => void,
): Promise<string> {
  let total = 0;
  const uploads = [];
  for (const file of files.filter(({ size }) => size > 0)) {
    const { path } = await uploadFile(file, { signal, sent: (bytes) => progress((total += bytes)) });
    uploads.push({ path, name: file.name.slice(-200) });
  }
  return (await engine.timeline.recordings.import({ files: uploads }, { signal })).id;
}
