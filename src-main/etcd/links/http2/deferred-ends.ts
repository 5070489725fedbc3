/*
 * Node runs events, ticks and promises while nghttp2 is still reading. Resetting a stream or destroying a session there makes nghttp2
 * send, which can free the stream that it is reading. The process then crashes or fills the memory (nodejs/node#64113).
 * So both wait for an immediate, which never runs inside nghttp2.
 */
import { Http2SubchannelCall } from '@grpc/grpc-js/build/src/subchannel-call';
import type { ClientHttp2Session } from 'node:http2';

/** Defers the reset of each cancelled call's stream. The caller still gets the status at once. */
export function deferResets(): void {
  const call = Http2SubchannelCall.prototype;
  const end = Reflect.get(call, 'destroyHttp2Stream') as () => void;
  Reflect.set(call, 'destroyHttp2Stream', function (this: object) {
    // A call that the server has ended needs no reset.
    if (Reflect.get(this, 'serverEndedCall') === true) end.call(this);
    else setImmediate(() => end.call(this));
  });
}

/** Defers a session's `destroy`, whoever calls it. Only the first reason counts. */
export function deferDestroy(session: ClientHttp2Session): void {
  const destroy = session.destroy.bind(session);
  let due: NodeJS.Immediate | undefined;
  session.destroy = (...why) => {
    due ??= setImmediate(() => destroy(...why));
  };
}
