import type { JobResult } from '@shared/contract/jobs';
import type { ExportRequest } from '@shared/contract/sources';
import type { JobReport } from '../jobs/running-job';
import { writerOf } from './formats/formats';
import { markedAsMasked } from './formats/masked';
import type { OpenConnection } from './source';
import { writePrivateFile } from '../base/files/private-file';
import { type Decode, secretsIn } from './export/secrets';

interface Export extends Pick<ExportRequest, 'format' | 'options' | 'secrets'> {
  readonly source: OpenConnection;
  readonly isSelection: boolean;
  readonly path: string;
  readonly decode: Decode;
}

/** Writes a source to a file, one page at a time. */
export async function exportKeys(
  { source, isSelection, path, format, options = {}, secrets, decode }: Export,
  { signal, progress }: JobReport<'exportKeys'>,
): Promise<JobResult<'exportKeys'>> {
  const { prefix, count, revision, readFrom, isPartial } = source;
  const isMasked = secrets === 'mask';
  let masked = 0;

  async function* pages() {
    let done = 0;
    masked = 0;
    progress({ done, total: count, unit: 'keys' });
    for await (const page of source.pages({ signal })) {
      const found = isMasked ? await secretsIn(page, decode, signal) : null;
      masked += found?.size ?? 0;
      yield page.map((entry) => {
        const text = found?.get(entry);
        return text === undefined ? entry : { ...entry, value: markedAsMasked(text) };
      });
      progress({ done: (done += page.length), total: count, unit: 'keys' });
    }
  }

  const write = await writerOf(format);
  const input = {
    pages,
    prefix,
    revision,
    clusterId: readFrom.clusterId,
    isMasked,
    isPartial: isPartial || isSelection,
  };
  const bytes = await writePrivateFile(path, write(input, options));
  return {
    count,
    bytes,
    masked,
    revision: String(revision),
    ...(isPartial && { only: 'permitted' as const }),
  };
}
