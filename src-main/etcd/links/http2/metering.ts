import { Http2SubchannelConnector } from '@grpc/grpc-js/build/src/transport';
import { type ClientHttp2Session, constants } from 'node:http2';
import type { Socket } from 'node:net';
import { isAvoided, WASTEFUL, WasteMeter } from '../../waste';
import { onStream } from './sessions';

/** The option of a channel that holds its endpoint. */
export const ENDPOINT = 'quorate.endpoint';

/** Enough for the headers and trailers of one call. Bytes. */
const CALL_BYTES = 4096;
/** A small answer arrives in a frame and a TLS record of its own, and Go's gRPC sends a ping beside it. */
const BYTES_PER_ANSWER_BYTE = 8;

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
      meter.allow(BYTES_PER_ANSWER_BYTE * (piece?.length ?? 0));
      return push(piece);
    };
    // The rest of a cancelled answer is still on its way, and reaches no stream.
    stream.once('close', () => {
      if (stream.rstCode === constants.NGHTTP2_CANCEL)
        meter.allow(session.state.effectiveLocalWindowSize ?? 0);
    });
  });
}
