import { deflateSync, gzipSync } from 'node:zlib';

export const hex = (digits: string): Buffer => Buffer.from(digits.replaceAll(' ', ''), 'hex');
const json = '{"id":7252327498286490579,"on":true}';
const token = (part: string) => Buffer.from(part).toString('base64url');

/** One value of each general format, written by hand from its specification. */
export const samples = {
  gzip: gzipSync(json),
  zlib: deflateSync(json),
  /** A raw block of "ab", and a block of three times "c". */
  zstd: hex('28b52ffd 20 05 100000 6162 1b0000 63'),
  jwt: Buffer.from(`${token('{"alg":"HS256"}')}.${token(json)}.c2ln`),
  base64: Buffer.from(gzipSync(json).toString('base64')),
  msgpack: hex('83 a26964 cf64a56f8e3f3d2bd3 a162 c402ff00 a16c 92c0cb3ff8000000000000'),
  cbor: hex('a3 626964 1b64a56f8e3f3d2bd3 6162 42ff00 616c 82f6f93e00'),
  /** As Kubernetes writes it: `{"kind": "A"}` in byte strings. */
  customResource: hex('d9d9f7 a1 446b696e64 4141'),
  time: hex('17979cfe3d85cd15'),
  uuid: hex('123e4567e89b12d3a456426614174000'),
};
