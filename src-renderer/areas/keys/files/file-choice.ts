import type { FormatOptions, ImportFormat } from '@shared/contract/key-formats';
import type { FileSource, FileSummary, KeyFile } from '@shared/contract/sources';
import { computed, shallowRef, watch } from 'vue';
import { pickKeyFile } from '../../../app/key-files';
import { uploadFile } from '../../../app/upload';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useAnswer } from '../../../rpc/answer';

/** A file that was read without a failure. The source has all its keys. */
export interface ChosenFile {
  readonly source: FileSource;
  readonly summary: FileSummary;
}

/** Takes a user from choosing a file to knowing what it holds. */
export function useFileChoice(dropped?: File) {
  const file = shallowRef<KeyFile | null>(null);
  const format = shallowRef<ImportFormat | null>(null);
  const options = shallowRef<FormatOptions>({});

  const asked = shallowRef<((signal: AbortSignal) => Promise<KeyFile | null>) | null>(
    dropped ? (signal) => uploadFile(dropped, { signal }) : null,
  );
  const fetched = useAnswer(
    () => asked.value,
    (fetch, signal) => fetch(signal),
  );
  watch(fetched.answer, (picked) => {
    if (picked) [file.value, format.value] = [picked, null];
  });

  const recognised = useAnswer(
    () => file.value && { file: file.value },
    (input, signal) => engine.sources.recognise(input, { signal }),
  );
  watch(recognised.answer, (answer) => (format.value ??= answer?.format ?? null));

  const inspected = useAnswer(
    (): FileSource | null =>
      file.value &&
      format.value && {
        kind: 'file',
        file: file.value,
        format: format.value,
        options: options.value,
        prefix: new Uint8Array(0),
      },
    async (source, signal): Promise<ChosenFile> => ({
      source,
      summary: await engine.sources.inspect({ source }, { signal }),
    }),
  );

  const steps = [fetched, recognised, inspected];
  return {
    file,
    format,
    options,
    size: computed(() => recognised.answer.value?.size ?? null),
    isUnknown: computed(() => recognised.answer.value !== null && format.value === null),
    isReading: computed(() => steps.some(({ isWaiting }) => isWaiting.value)),
    error: computed(() => steps.find(({ error }) => error.value)?.error.value ?? null),
    chosen: computed(() => (fetched.isWaiting.value || fetched.error.value ? null : inspected.answer.value)),
    choose: () => void (asked.value = () => pickKeyFile(t('transfer.file.choose'))),
  };
}
