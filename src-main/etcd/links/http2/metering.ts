import { Http2SubchannelConnector } from '@grpc/grpc-js/build/src/transport';
import { type ClientHttp2Session, constants } from 'node:http2';
import type { Socket } from 'node:net';
import { isAvoided, WASTEFUL, WasteMeter } from '../../waste';
import { onStream } from './sessions';

/** The option of a channel that holds its endpoint. */
export const ENDPOINT = 'quorate.endpoint';

/** Enough for the headers and trailers of one call. Bytes. */
const CALL_BYTES = 4096;
/** Enough for the frame and the TLS record of one piece of an answer, and for the ping that Go's gRPC sends beside it. Bytes. */
const PIECE_BYTES = 128;
/** A header makes each answer of etcd longer than this, so such a piece is rare. Each costs the engine as much as a large one. Bytes. */
const TINY_PIECE = 24;

/** Gives each connection that gRPC opens a `WasteMeter`, and fails each dial to an endpoint that is avoided. */
export function meterConnections(): void {
  const connector = Http2SubchannelConnector.prototype;
  const connect = Reflect.get(connector, 'connect');
  connector.connect = async function (address, secure, options) {
    if (!(ENDPOINT in options)) return connect.call(this, address, secure, options);
    const endpoint = String(options[ENDPOINT]);
    const refuseIfAvoided = () => {
      if (isAvoided(endpoint)) throw new Error(WASTEFUL);
    };
    refuseIfAvoided();
    let meter: WasteMeter | undefined;
    const metered = Object.create(secure) as typeof secure;
    metered.connect = (socket: Socket) => {
      meter = new WasteMeter(endpoint, socket);
      return secure.connect(socket).finally(() => meter?.endHandshake());
    };
    const transport = await connect.call(this, address, metered, options).catch((error: unknown) => {
      refuseIfAvoided();
      throw error;
    });
    if (meter) allowAnswers(Reflect.get(transport, 'session') as ClientHttp2Session, meter);
    return transport;
  };
}

function allowAnswers(session: ClientHttp2Session, meter: WasteMeter): void {
  onStream(session, (stream) => {
    meter.allow(CALL_BYTES);
    // Not the event "data", which waits while the call is paused.
    const push = stream.push.bind(stream);
    stream.push = (piece: Buffer | null) => {
      // A large piece may span several TLS records.
      if (piece && piece.length >= TINY_PIECE) meter.allow(1.125 * piece.length + PIECE_BYTES);
      else if (piece) meter.charge(PIECE_BYTES / 2);
      return push(piece);
    };
    const close = stream.close.bind(stream);
    stream.close = (code, done) => {
      // The rest of an answer that we cancel is still on its way, and reaches no stream.
      if (code === constants.NGHTTP2_CANCEL && !stream.closed)
        meter.allow(session.state.effectiveLocalWindowSize ?? 0);
      close(code, done);
    };
  });
}
