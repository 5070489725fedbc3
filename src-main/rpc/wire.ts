import type { Base64 } from '@shared/base64';
import { wireWith } from '@shared/contract/base/bytes';
import { asBuffer } from '../base/memory/buffer';
import { noteCall } from '../base/senders';

/** Every window is told the sender of a held write. Characters. */
const LONGEST_SENDER = 100;

/** Node's own base64, which by itself would skip over anything that is none. */
export const nodeBase64: Base64 = {
  toBase64: (bytes) => asBuffer(bytes).toString('base64'),
  fromBase64: (text) => (isBase64(text) ? new Uint8Array(Buffer.from(text, 'base64')) : null),
};

function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text);
}

interface Arriving<T> {
  readonly request: { readonly headers: Record<string, unknown>; readonly signal: AbortSignal | undefined };
  readonly next: () => Promise<T>;
}

function readSender<T>({ request: { headers, signal }, next }: Arriving<T>): Promise<T> {
  const { sender } = headers;
  if (!signal || typeof sender !== 'string' || sender.length > LONGEST_SENDER) return next();
  let end = (): void => undefined;
  noteCall(signal, { sender, ended: new Promise<void>((resolve) => (end = resolve)) });
  return next().finally(end);
}

/** What the engine's handlers need to carry bytes, and to know who made a call. */
export const wire = { ...wireWith(nodeBase64), rootInterceptors: [readSender] };
