import { Duplex, type Readable, type Writable } from 'node:stream';
import type { HopReport } from '@shared/contract/routes';
import { Failure, failureOf } from '../../base/failure';
import type { OpenRoute } from './route';

/** What differs between the kinds of route. Its owner passes signals that also abort when the route is disposed of. */
export interface Carrier
  extends Pick<OpenRoute, 'dial' | 'hops' | 'dispose'>, Partial<Pick<OpenRoute, 'exec'>> {
  /** Ends its sign-ins and programs until the next use. */
  rest?(): Promise<void>;
}

/** The time for one step of a route. It includes touching a security key, or unlocking an agent. Milliseconds. */
export const STEP_MS = 20_000;

export function cancelled(): Failure {
  return new Failure('CANCELLED', { action: 'connect' });
}

export function tooSlow(hop: string, ms = STEP_MS): Failure {
  return new Failure('ROUTE_UNREACHABLE', { hop, reason: { kind: 'not-within', ms } });
}

export function lost(hop: string): Failure {
  return new Failure('ROUTE_UNREACHABLE', { hop, reason: { kind: 'lost' } });
}

/** Settles as `work` does, or fails with CANCELLED when `signal` aborts first. The work itself goes on. */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const cancel = () => reject(cancelled());
    if (signal.aborted) cancel();
    else signal.addEventListener('abort', cancel, { once: true });
    work.finally(() => signal.removeEventListener('abort', cancel)).then(resolve, reject);
  });
}

/** As `unlessAborted`, and fails with what `late` returns after `ms`. */
export async function inTime<T>(
  work: Promise<T>,
  signal: AbortSignal,
  late: () => Failure,
  ms = STEP_MS,
): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const deadline = new Promise<never>((_, reject) => (timer = setTimeout(() => reject(late()), ms)));
  try {
    return await unlessAborted(Promise.race([work, deadline]), signal);
  } finally {
    clearTimeout(timer);
  }
}

/** The report of a route that has one hop, which `reach` tries. */
export async function singleHop(
  hop: Pick<HopReport, 'kind' | 'name'>,
  reach: () => Promise<unknown>,
): Promise<HopReport[]> {
  const began = performance.now();
  const failure = await reach().then(() => null, failureOf);
  return [{ ...hop, ms: performance.now() - began, fingerprint: null, failure }];
}

/**
 * A stream that behaves like a socket, made of two halves that may not: it closes once its data has been read, and calls
 * `release` when it is destroyed.
 */
export function streamOf(source: Readable, sink: Writable, release: () => void): Duplex {
  const stream = new Duplex({
    read: () => void source.resume(),
    write: (chunk: Buffer, _encoding, done) => void sink.write(chunk, () => done()),
    final: (done) => {
      sink.end();
      done();
    },
    destroy: (error, done) => {
      release();
      done(error);
    },
  });
  const destroy = () => void stream.destroy();
  source.on('data', (chunk: Buffer) => stream.destroyed || stream.push(chunk) || source.pause());
  source.once('end', () => stream.push(null)).on('error', destroy);
  source.once('close', () => source.readableEnded || destroy());
  sink.on('error', () => undefined);
  return stream.once('end', destroy);
}

const MAX_OUTPUT_BYTES = 1024 * 1024;

/** Reads a command's output, and keeps its beginning. */
export function collected(output: Readable): () => Buffer {
  const chunks: Buffer[] = [];
  let bytes = 0;
  output.on('data', (chunk: Buffer) => {
    if (bytes < MAX_OUTPUT_BYTES) chunks.push(chunk);
    bytes += chunk.length;
  });
  return () => Buffer.concat(chunks, Math.min(bytes, MAX_OUTPUT_BYTES));
}
