import { decodeTextFile } from '@shared/text-file';
import { Failure } from '../failure';

/** The text of a file that a user wrote: see `decodeTextFile`. Throws NOT_TEXT, which names `path`. */
export function textOfFile(bytes: Uint8Array, path: string): string {
  const text = decodeTextFile(bytes);
  if (text === null) throw new Failure('NOT_TEXT', { path });
  return text;
}
