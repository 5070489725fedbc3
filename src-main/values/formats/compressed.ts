import { deflateSync, gunzipSync, gzipSync, inflateSync } from 'node:zlib';
import { MAX_DECODED } from '@shared/contract/values';
import { Decompress } from 'fzstd';
import * as v from 'valibot';
import { systemErrorCode } from '../../base/failure';
import { checkSize, type Format, EncodeError, TooLarge } from '../format/format';

/** What zlib returns with `info`, which Node's types do not know. */
const inflated = v.object({
  buffer: v.custom<Buffer>((bytes) => Buffer.isBuffer(bytes)),
  engine: v.object({ bytesWritten: v.number() }),
});

/** Refuses bytes after the end of the stream: nobody would see them, and a save would drop them. */
function inflate(by: typeof inflateSync, value: Buffer): Buffer {
  try {
    const { buffer, engine } = v.parse(inflated, by(value, { maxOutputLength: MAX_DECODED, info: true }));
    if (engine.bytesWritten < value.length) throw new EncodeError();
    return buffer;
  } catch (error) {
    throw systemErrorCode(error) === 'ERR_BUFFER_TOO_LARGE' ? new TooLarge() : error;
  }
}

/** RFC 1952. Compressing again does not keep the level, nor the file name and time of the header. */
export const gzip: Format = {
  language: null,
  compresses: true,
  detect: (value) => (value.toString('hex', 0, 3) === '1f8b08' ? 'certain' : null),
  decode: (value) => inflate(gunzipSync, value),
  encode: (content) => gzipSync(content),
};

/** RFC 1950. Its header is only a method and a check, but a checksum confirms it. */
export const zlib: Format = {
  language: null,
  compresses: true,
  detect: ([method = 0, flags = 0]) =>
    (method & 0x8f) === 8 && (method * 256 + flags) % 31 === 0 ? 'likely' : null,
  decode: (value) => inflate(inflateSync, value),
  encode: (content) => deflateSync(content),
};

const ZSTD_MAGIC = '28b52ffd';
/** Twice what the largest value needs in full blocks. Bytes. */
const MAX_MOVED = 256 * MAX_DECODED;

/** RFC 8878. It is only read, because Node 20 cannot write it, and its checksum is not checked. */
export const zstd: Format = {
  language: null,
  detect: (value) => (value.toString('hex', 0, 4) === ZSTD_MAGIC ? 'certain' : null),
  decode(value) {
    for (let at = 0, moved = 0; at < value.length;) {
      const { end, window, blocks } = frameAt(value, at);
      // The library allocates the window that a header asks for, and moves all of it for each block.
      checkSize(window);
      if ((moved += window * blocks) > MAX_MOVED) throw new TooLarge();
      at = end;
    }
    const parts: Uint8Array[] = [];
    let size = 0;
    new Decompress((part) => {
      checkSize((size += part.length));
      parts.push(part);
    }).push(value, true);
    return Buffer.concat(parts);
  },
};

function frameAt(value: Buffer, start: number): { end: number; window: number; blocks: number } {
  if (value.toString('hex', start, start + 4) !== ZSTD_MAGIC) throw new EncodeError();
  const flags = value.readUInt8(start + 4);
  const [isOneSegment, hasChecksum] = [(flags & 0x20) !== 0, (flags & 4) !== 0];
  const dictionaryBytes = (2 ** (flags & 3)) >> 1;
  const sizeBytes = flags >> 6 === 0 ? Number(isOneSegment) : 2 ** (flags >> 6);
  let at = start + 5;
  const window = isOneSegment ? 0 : 2 ** (10 + (value.readUInt8(at++) >> 3));
  at += dictionaryBytes;
  const size = value.subarray(at, (at += sizeBytes)).reduceRight((sum, byte) => sum * 256 + byte, 0);
  let blocks = 0;
  for (let isLast = false; !isLast; blocks++) {
    const block = value.readUIntLE(at, 3);
    const isOneRepeatedByte = (block & 6) === 2;
    at += 3 + (isOneRepeatedByte ? 1 : block >> 3);
    isLast = (block & 1) === 1;
  }
  return { end: hasChecksum ? at + 4 : at, window: Math.max(window, size), blocks };
}
