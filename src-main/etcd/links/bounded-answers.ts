import { CompressionFilter } from '@grpc/grpc-js/build/src/compression-filter';
import { Http2SubchannelCall } from '@grpc/grpc-js/build/src/subchannel-call';
import type { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import type { ClientHttp2Stream } from 'node:http2';
import { ANSWERS_MIB, SMALL_ANSWER_MIB } from '../limits';
import { mostAnswerMib } from '../rpcs';

const MIB = 2 ** 20;

/** The header with a call's own limit, which etcd ignores. gRPC passes nothing else from a call down to its stream. */
export const MOST_BYTES = 'quorate-most-bytes';

/**
 * Makes gRPC drop an answer before it fills the memory. It has one limit for all calls, and it goes on decompressing an
 * answer after its call has ended: a server that repeats a megabyte that holds a thousand would take the app down.
 */
export function boundAnswers(): void {
  refusePacked();
  limitByRpc();
}

/** The limit for each answer in this process. Bytes. */
let mostOfProcess = Infinity;

/** For a child process that needs only small answers. Many of them may run, and the engine's shared limit does not cover them. */
export function lowerAnswerLimit(mib: number): void {
  mostOfProcess = mib * MIB;
}

/** etcd compresses a response only when the client compresses its requests, so a compressed one is refused. */
function refusePacked(): void {
  const filter = CompressionFilter.prototype;
  const send = Reflect.get(filter, 'sendMetadata');
  const receive = Reflect.get(filter, 'receiveMetadata');
  filter.sendMetadata = async function (metadata) {
    const sent = await send.call(this, metadata);
    sent.set('grpc-accept-encoding', 'identity');
    return sent;
  };
  filter.receiveMetadata = function (metadata) {
    metadata.remove('grpc-encoding');
    return receive.call(this, metadata);
  };
}

/** Sets the limit of a call before its first answer is read. */
function limitByRpc(): void {
  const call = Http2SubchannelCall.prototype;
  const start = Reflect.get(call, 'startRead');
  call.startRead = function () {
    const stream = Reflect.get(this, 'http2Stream') as ClientHttp2Stream;
    limit(Reflect.get(this, 'decoder') as StreamDecoder, stream);
    start.call(this);
  };
}

/** The calls that may be receiving an answer, with their endpoints: a server can send a connection away and keep its calls open. */
const receiving = new Map<StreamDecoder, string>();

/** Limits an answer by its RPC, by its call, and by the room that other answers leave. */
function limit(decoder: StreamDecoder, stream: ClientHttp2Stream): void {
  const { session, sentHeaders } = stream;
  if (!session || receiving.has(decoder)) return;
  receiving.set(decoder, String(sentHeaders[':authority']));
  stream.once('close', () => receiving.delete(decoder));
  const most = Math.min(
    mostOfProcess,
    mostAnswerMib(String(sentHeaders[':path'])) * MIB,
    Number(sentHeaders[MOST_BYTES] ?? Infinity),
  );
  // gRPC reads it when the size of a message is known, which is 0 until then.
  Object.defineProperty(decoder, 'maxReadMessageLength', {
    get: () => Math.min(most, roomFor(decoder)),
  });
}

/**
 * Bytes. All endpoints share the room. A small answer only needs room among those of its own endpoint, so that a bad server
 * cannot stop the other connections.
 */
function roomFor(decoder: StreamDecoder): number {
  const own = receiving.get(decoder);
  let [shared, ofEndpoint] = [ANSWERS_MIB * MIB, ANSWERS_MIB * MIB];
  for (const [other, endpoint] of receiving) {
    const bytes = other === decoder ? 0 : bytesExpected(other);
    shared -= bytes;
    if (endpoint === own) ofEndpoint -= bytes;
  }
  return Math.max(0, shared, Math.min(ofEndpoint, SMALL_ANSWER_MIB * MIB));
}

/** The size of the message that has not arrived whole yet. */
function bytesExpected(decoder: StreamDecoder): number {
  const isWhole = Reflect.get(decoder, 'readMessageRemaining') === 0;
  return isWhole ? 0 : (Reflect.get(decoder, 'readMessageSize') as number);
}
