import { create, type DescMessage, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import { Tap } from './tap';
import { TrafficLog } from './traffic-log';

export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

export function frame(
  type: number,
  flags: number,
  stream: number,
  ...payload: readonly Uint8Array[]
): Buffer {
  const head = Buffer.from([0, 0, 0, type, flags, 0, 0, 0, 0]);
  head.writeUIntBE(Buffer.concat(payload).length, 0, 3);
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, ...payload]);
}

/** Short headers as literals, which leave the table as it is. */
export function block(headers: Readonly<Record<string, string>>): Buffer {
  const text = (value: string) => [value.length, ...Buffer.from(value)];
  return Buffer.from(Object.entries(headers).flatMap(([name, value]) => [0, ...text(name), ...text(value)]));
}

/** A message with gRPC's prefix. */
export function message<T extends DescMessage>(
  schema: T,
  fields: MessageInitShape<T>,
  compress?: (bytes: Uint8Array) => Uint8Array,
): Buffer {
  const plain = toBinary(schema, create(schema, fields));
  const bytes = compress?.(plain) ?? plain;
  const prefix = Buffer.from([compress ? 1 : 0, 0, 0, 0, 0]);
  prefix.writeUInt32BE(bytes.length, 1);
  return Buffer.concat([prefix, bytes]);
}

export const begin = (stream: number, method: string, more = {}) =>
  frame(1, 4, stream, block({ ':path': `/etcdserverpb.Service/${method}`, ...more }));
export const data = (stream: number, ...bytes: readonly Uint8Array[]) => frame(0, 0, stream, ...bytes);
export const trailers = (stream: number, status: number, text = '') =>
  frame(1, 5, stream, block({ 'grpc-status': String(status), 'grpc-message': text }));
export const reset = (stream: number, code = 8) => frame(3, 0, stream, Buffer.from([0, 0, 0, code]));
export const goAway = (last: number) => frame(7, 0, 0, Buffer.from([0, 0, 0, last, 0, 0, 0, 0]));

export const base64 = (text: string) => Buffer.from(text).toString('base64');

/** A named connection that has sent its first bytes. */
export function tapOn(log: TrafficLog, first: Buffer = PREFACE): Tap {
  const tap = new Tap(log, 2379, () => undefined);
  tap.name({ pid: 7, name: 'app' });
  tap.sent(first);
  return tap;
}

/** A connection of a log that is followed. */
export function followed(first?: Buffer) {
  const log = new TrafficLog();
  const news = log.follow();
  return { log, news, tap: tapOn(log, first) };
}
