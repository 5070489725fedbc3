import { isUtf8 } from 'node:buffer';
import type { UnfitReason } from '@shared/contract/base/key-file-reasons';
import { asBuffer } from '../../base/bytes/buffer';
import type { Entry, Pages } from '../../base/bytes/entry';
import { Failure } from '../../base/failure';
import { shownKey } from './shown-key';

/** Characters. A page can have 24 MiB, which would block the engine as one piece. */
const PIECE = 128 * 1024;

/** The text of all entries, in pieces for a file. */
export async function* piecesOf(pages: Pages, textOf: (entry: Entry) => string): AsyncIterable<string> {
  let piece = '';
  for await (const page of pages)
    for (const entry of page) {
      piece += textOf(entry);
      if (piece.length < PIECE) continue;
      yield piece;
      piece = '';
    }
  yield piece;
}

/** null when the bytes are not UTF-8. */
export function utf8Of(bytes: Uint8Array): string | null {
  return isUtf8(bytes) ? asBuffer(bytes).toString() : null;
}

export function cannotHold(key: Uint8Array, reason: UnfitReason): Failure {
  return new Failure('FORMAT_CANNOT_HOLD', { key: shownKey(key), reason });
}
