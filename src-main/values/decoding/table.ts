import type { FormatName } from '@shared/contract/values';
import type { Format } from '../format/format';
import { base64, jwt } from '../formats/base64';
import { cbor } from '../formats/cbor';
import { gzip, zlib, zstd } from '../formats/compressed';
import { msgpack } from '../formats/msgpack';
import { number, strings, time, uuid } from '../formats/scalars';

/** Every format. They are tried in the order of `formatName`. */
export const formats: Partial<Record<FormatName, Format>> = {
  gzip,
  zlib,
  zstd,
  jwt,
  base64,
  cbor,
  msgpack,
  time,
  number,
  uuid,
  strings,
};
