import type { Base64 } from '@shared/base64';
import { wireWith } from '@shared/contract/base/bytes';
import { asBuffer } from '../base/bytes/buffer';
import { noteCall } from '../base/calls/window-call';

/** The sender's name goes to every window with a held write, so it is limited. Characters. */
const MAX_SENDER_LENGTH = 100;

/** Node's base64 with validation, because Node alone skips invalid characters. */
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
  if (!signal || typeof sender !== 'string' || sender.length > MAX_SENDER_LENGTH) return next();
  let end = (): void => undefined;
  noteCall(signal, { sender, ended: new Promise<void>((resolve) => (end = resolve)) });
  return next().finally(end);
}

/** A transport has one context for all of its calls, so a confirmed call gets a copy. */
function readConfirmation<Options extends Pick<Arriving<T>, 'request'> & { readonly context: object }, T>({
  next,
  ...options
}: Options & { readonly next: (options?: Options) => Promise<T> }): Promise<T> {
  if (options.request.headers['confirmed'] !== 'yes') return next();
  // The compiler cannot see that the rest of a generic object is the object without `next`.
  return next({ ...options, context: { ...options.context, confirmed: true } } as unknown as Options);
}

/** What the engine's handlers need to carry bytes, and to know who made a call and whether it is confirmed. */
export const wire = { ...wireWith(nodeBase64), rootInterceptors: [readSender, readConfirmation] };
