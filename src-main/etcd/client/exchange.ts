import type {
  DescMessage,
  DescMethodBiDiStreaming,
  MessageInitShape,
  MessageShape,
} from '@bufbuild/protobuf';
import { Failure, isFailure } from '../../base/failure';
import { asFailure } from '../failures';
import type { EtcdChannel } from './channel';
import type { CallOptions, OpenOptions } from './call-options';
import { withDeadline } from '../adaptive-timeouts';

export type ExchangeOptions = CallOptions & OpenOptions;

/** One request and its answer over a bidirectional call. Retries when only the token was refused. Fails as calls do. */
export async function exchange<I extends DescMessage, O extends DescMessage>(
  channel: EtcdChannel,
  method: DescMethodBiDiStreaming<I, O>,
  request: MessageInitShape<I>,
  { deadlineMs = 5000, ...options }: ExchangeOptions = {},
): Promise<MessageShape<O>> {
  const until = performance.now() + deadlineMs;
  try {
    return await once(channel, method, request, { ...options, deadlineMs });
  } catch (error) {
    if (!isFailure(error) || error.code !== 'TOKEN_REFUSED') throw error;
  }
  // The channel learned that from its stream, and opens the next with a new token.
  return once(channel, method, request, { ...options, deadlineMs: Math.max(1, until - performance.now()) });
}

async function once<I extends DescMessage, O extends DescMessage>(
  channel: EtcdChannel,
  method: DescMethodBiDiStreaming<I, O>,
  request: MessageInitShape<I>,
  options: ExchangeOptions & { readonly deadlineMs: number },
): Promise<MessageShape<O>> {
  const [answer, settle] = settled<MessageShape<O>>();
  const opening = channel.stream(method, { message: settle, ended: settle }, options);
  opening.then((stream) => stream.send(request)).catch((error: unknown) => settle(asFailure(error)));
  try {
    return await withDeadline(channel, answer, method.name, options);
  } finally {
    opening.then((stream) => stream.dispose()).catch(() => undefined);
  }
}

/** A promise and the function that settles it with an answer or a failure. */
function settled<T>(): [Promise<T>, (value: T | Failure) => void] {
  let settle: (value: T | Failure) => void = () => undefined;
  const promise = new Promise<T>((resolve, reject) => {
    settle = (value) => {
      if (value instanceof Failure) reject(value);
      else resolve(value);
    };
  });
  return [promise, settle];
}
