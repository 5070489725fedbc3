import type { FormatName } from '@shared/contract/values';
import type { Format } from '../format/format';
import { base64, jwt } from '../formats/base64';
import { cbor } from '../formats/cbor';
import { gbk, latin1, utf16 } from '../formats/charsets';
import { gzip, zlib, zstd } from '../formats/compressed';
import { msgpack } from '../formats/msgpack';
import { number, strings, time, uuid } from '../formats/scalars';
import { encrypted } from '../kubernetes/encrypted';
import { kubernetes } from '../kubernetes/kubernetes';
import { message } from '../protobuf/message';
import { protobuf } from '../protobuf/raw';

/** Every format. They are tried in the order of `formatName`. */
export const formats: Readonly<Record<FormatName, Format>> = {
  kubernetes,
  encrypted,
  gzip,
  zlib,
  zstd,
  message,
  jwt,
  base64,
  utf16,
  cbor,
  msgpack,
  protobuf,
  time,
  number,
  uuid,
  gbk,
  latin1,
  strings,
};
