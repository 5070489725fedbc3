import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { LineDecoder } from '@shared/log-lines';
import { Failure } from '../../base/failure';
import { EventLoopYielder } from '../../base/scheduling/slices';
import type { Chunks } from './each-line';
import type { UploadedFile } from './upload';

const GZIP = 0x1f8b;

/**
 * Calls `take` with each line of a log file, which may be gzipped. Works in slices. `seen` gets the size of each
 * unpacked part, in bytes. Throws NOT_TEXT, IMPORT_REFUSED for a damaged archive, and as the callbacks and `signal` do.
 */
export async function eachLogLine(
  file: UploadedFile,
  signal: AbortSignal | undefined,
  take: (text: string) => void,
  seen: (bytes: number) => void = () => undefined,
): Promise<void> {
  const yielder = new EventLoopYielder();
  const decoder = new LineDecoder({ fatal: true });
  for await (const chunk of unpacked(file.chunks)) {
    seen(chunk.length);
    let lines: readonly string[];
    try {
      lines = decoder.push(chunk);
    } catch (cause) {
      throw new Failure('NOT_TEXT', { path: file.name }, { cause });
    }
    for (const line of lines) {
      take(line);
      if (yielder.isDue) await yielder.yieldNow();
    }
    signal?.throwIfAborted();
  }
  take(decoder.rest);
}

function unpacked(chunks: readonly Buffer[]): Chunks {
  const [first] = chunks;
  return first && first.length > 1 && first.readUInt16BE() === GZIP ? gunzipped(chunks) : chunks;
}

async function* gunzipped(chunks: readonly Buffer[]): AsyncIterable<Buffer> {
  try {
    yield* Readable.from(chunks).pipe(createGunzip());
  } catch (cause) {
    throw new Failure('IMPORT_REFUSED', { why: 'gzip' }, { cause });
  }
}
