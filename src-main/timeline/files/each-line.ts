import { EventLoopYielder } from '../../base/scheduling/slices';
import { LineSplitter } from '../../logs/line-splitter';

/** No line of etcd or of a recording is longer. Bytes. */
export const MAX_LINE_LENGTH = 2 ** 16;
/** Bytes between two looks at the clock. */
const AT_ONCE = 2 ** 12;

export type Chunks = Iterable<Buffer> | AsyncIterable<Buffer>;

/**
 * Calls `take` with each line of a file, in slices of time. Calls `tooLong` while it skips the rest of a long line. Rejects when
 * either throws, or `signal` aborts.
 */
export async function eachLine(
  chunks: Chunks,
  signal: AbortSignal | undefined,
  take: (text: string) => void,
  tooLong: () => void,
): Promise<void> {
  const splitter = new LineSplitter(MAX_LINE_LENGTH);
  const yielder = new EventLoopYielder();
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += AT_ONCE) {
      for (const { text } of splitter.push(chunk.subarray(at, at + AT_ONCE))) take(text);
      if (splitter.isCutting) tooLong();
      if (yielder.isDue) await yielder.yieldNow();
      signal?.throwIfAborted();
    }
  }
  const last = splitter.end();
  if (last) take(last.text);
}
