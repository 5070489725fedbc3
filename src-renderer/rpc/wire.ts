import { RPCLink } from '@orpc/client/message-port';
import { type Base64, portableBase64 } from '@shared/base64';
import { wireWith } from '@shared/contract/base/bytes';
import { type Confirmable, confirmationHeader } from '@shared/contract/base/writes';
import type { Transport } from './session';

/** Since Chrome 140. */
interface NativeBytes {
  readonly prototype: { readonly toBase64?: (this: Uint8Array) => string };
  readonly fromBase64?: (text: string, options: { lastChunkHandling: 'strict' }) => Uint8Array;
}

/** The browser's native base64 where available, else our own. */
export function pageBase64(native: NativeBytes = Uint8Array as NativeBytes): Base64 {
  const { toBase64 } = native.prototype;
  if (!toBase64 || !native.fromBase64) return portableBase64;
  return {
    toBase64: (bytes) => toBase64.call(bytes),
    fromBase64: (text) => {
      try {
        return native.fromBase64?.(text, { lastChunkHandling: 'strict' }) ?? null;
      } catch {
        return null;
      }
    },
  };
}

/** The options of a call that say which part of the window makes it: `engine.keys.put(input, sender)`. */
export interface Sender {
  readonly context: Confirmable & { readonly sender?: string };
}

/** A name that no other window chooses. `crypto.randomUUID` is missing in an audience's page, which is not a secure context. */
export function randomName(): string {
  return crypto.getRandomValues(new Uint32Array(3)).join('-');
}

/** The sender of a call that names none, and the start of every other sender's name. */
export const THIS_WINDOW = randomName();
let senders = 0;

/** A sender that differs from all others, in any window. */
export function newSender(): Sender {
  return { context: { sender: `${THIS_WINDOW}/${++senders}` } };
}

/** The options of a write that the user has confirmed in a dialog that shows its facts and names the cluster. */
export function asConfirmed(options?: Partial<Sender> & { readonly signal?: AbortSignal }) {
  return { ...options, context: { ...options?.context, confirmed: true } };
}

/** A MessagePort or a WebSocket. */
interface Channel {
  addEventListener(type: 'message' | 'close', listener: (event: object) => void): void;
}

/** Calls the engine over a channel. The library's link for ports serves sockets too, because both carry the same JSON. */
export function linkOver(channel: Channel, send: (message: string) => void): Transport['link'] {
  const on = (type: string, listener: (event?: { data: unknown }) => void) => {
    if (type === 'close') channel.addEventListener(type, () => listener());
    else
      channel.addEventListener('message', (event) => {
        if ('data' in event) listener({ data: JSON.parse(String(event.data)) as unknown });
      });
  };
  return new RPCLink({
    ...wireWith(pageBase64()),
    headers: ({ context }: Sender) => ({
      sender: context.sender ?? THIS_WINDOW,
      ...confirmationHeader(context),
    }),
    port: { on, postMessage: send },
  });
}
