import { Failure } from '../base/failure';
import type { Implementer } from '../rpc/implementer';
import { type ExportNeeds, findSecret, startExport } from './exports';

const never = new AbortController().signal;

/** Registers the area of key sources and their export. */
export function sourcesArea(needs: ExportNeeds, os: Implementer['sources']) {
  const { sources } = needs;
  const router = {
    recognise: os.recognise.handler(({ input }) => sources.recognise(input.file)),
    inspect: os.inspect.handler(async ({ input, signal = never }) => {
      const file = await sources.open(input.source, signal);
      await file.dispose();
      return file.summary;
    }),
    count: os.count.handler(async ({ input, signal = never }) => {
      const { count, revision, isPartial } = await sources.open(input.source, signal);
      return { count, revision: String(revision), isPartial };
    }),
    findSecret: os.findSecret.handler(({ input, signal = never }) => findSecret(input.source, needs, signal)),
    upload: os.upload.handler(async ({ input }) => ({
      path: await sources.transfers.upload(input.path, input.bytes),
    })),
    download: os.download.handler(({ input }) => sources.transfers.download(input.job, input.offset)),
    export: os.export.handler(({ input, context }) => {
      // A browser may be on another machine, and must not replace the files of this one.
      if (input.target.kind === 'path' && context.audienceUrl !== undefined)
        throw new Failure('UNSUPPORTED_HERE', { action: 'choose-file', platform: 'serve' });
      return { job: startExport(input, needs) };
    }),
  };
  return { router };
}
