import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import type { DownloadReason } from '@shared/contract/base/reasons';
import { errorText, Failure, systemErrorCode } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { truncated } from '../base/bytes/truncate';
import { whenIdle } from '../base/scheduling/when-idle';
import type { Environment } from '../base/programs/user-environment';
import { DownloadError, get } from './http';
import { withoutLogin } from './release';

/** How downloads are made. */
export interface Network {
  /** Names the proxy; see `proxyFor`. */
  readonly environment: Environment;
  /** A transfer that brings next to nothing for this long has stalled: see `whenIdle`. */
  readonly stallMs: number;
}

/** Long enough for a slow proxy that scans first, short enough that nobody thinks the app hangs. */
export const STALL_MS = 30_000;

/** A list of checksums is 1 kB, an archive about 25 MB; anything far larger is something else. */
const MAX_TEXT_BYTES = 1024 * 1024;
const MAX_FILE_BYTES = 512 * 1024 * 1024;

export interface Downloaded {
  /** SHA-256 of the received data, lower-case hex. */
  readonly sha256: string;
}

/** Downloads a small text; null when the server does not have it. Throws DOWNLOAD_FAILED, CANCELLED. */
export function downloadText(url: string, network: Network, signal: AbortSignal): Promise<string | null> {
  return transfer(url, network, signal, async (response, arrived) => {
    const chunks: Buffer[] = [];
    let received = 0;
    for await (const chunk of body(response)) {
      arrived(chunk.length);
      received += chunk.length;
      if (received > MAX_TEXT_BYTES) throw new DownloadError({ kind: 'too-long' });
      chunks.push(chunk);
    }
    return Buffer.concat(chunks).toString('utf8');
  });
}

/** Whether the server has the URL; reads no content. Throws DOWNLOAD_FAILED, CANCELLED. */
export async function isThere(url: string, network: Network, signal: AbortSignal): Promise<boolean> {
  return (await transfer(url, network, signal, () => Promise.resolve(true))) ?? false;
}

/**
 * Downloads into `file`, which must not exist, and computes its checksum meanwhile; null when the server does not
 * have it. Calls `progress` for each chunk, in bytes; `total` is null when the server does not announce it. Throws
 * DOWNLOAD_FAILED (also for less data than announced), DISK_FULL, NOT_PERMITTED, CANCELLED. After a failure the
 * caller removes what was written.
 */
export function downloadFile(
  url: string,
  file: string,
  network: Network,
  progress: (received: number, total: number | null) => void,
  signal: AbortSignal,
): Promise<Downloaded | null> {
  return transfer(url, network, signal, async (response, arrived) => {
    const total = announcedLength(response);
    const hash = createHash('sha256');
    let received = 0;
    const target = await withFileFailures(file, 'write', () => open(file, 'wx'));
    try {
      progress(0, total);
      for await (const chunk of body(response)) {
        received += chunk.length;
        if (received > MAX_FILE_BYTES) throw new DownloadError({ kind: 'too-long' });
        hash.update(chunk);
        await withFileFailures(file, 'write', () => target.writeFile(chunk));
        arrived(chunk.length);
        progress(received, total);
      }
    } catch (error) {
      throw received > 0 && isBroken(error)
        ? new DownloadError({ kind: 'cut-off', received, total }, { cause: error })
        : error;
    } finally {
      await target.close();
    }
    if (total !== null && received !== total) throw new DownloadError({ kind: 'cut-off', received, total });
    return { sha256: hash.digest('hex') };
  });
}

/**
 * Requests `url` and hands over the answer; null for "not found". Aborts with `signal`, or when next to nothing has
 * `arrived` for `stallMs`. Turns every other error into DOWNLOAD_FAILED.
 */
async function transfer<T>(
  url: string,
  { environment, stallMs }: Network,
  signal: AbortSignal,
  use: (response: IncomingMessage, arrived: (bytes: number) => void) => Promise<T>,
): Promise<T | null> {
  const stop = new AbortController();
  const end = () => stop.abort();
  let brought = 0;
  const arrived = (bytes: number) => void (brought += bytes);
  const waiting = whenIdle(
    () => brought,
    stallMs,
    () => stop.abort(new DownloadError({ kind: 'stalled', seconds: stallMs / 1000 })),
  );
  if (signal.aborted) end();
  signal.addEventListener('abort', end);
  let response: IncomingMessage | null = null;
  try {
    response = await get(new URL(url), environment, stop.signal);
    const status = response.statusCode ?? 0;
    if (status === 404 || status === 410) return null;
    if (status !== 200)
      throw new DownloadError({
        kind: 'status',
        status: truncated(`${status} ${response.statusMessage ?? ''}`.trim()),
      });
    const result = await use(response, arrived);
    // A body without a length ends with its connection, so it looks whole after we have closed that.
    stop.signal.throwIfAborted();
    return result;
  } catch (error) {
    if (signal.aborted) throw new Failure('CANCELLED', { action: 'download' }, { cause: error });
    if (error instanceof Failure) throw error;
    const reason = downloadReasonOf(stop.signal.aborted ? stop.signal.reason : error);
    throw new Failure('DOWNLOAD_FAILED', { url: withoutLogin(url), reason }, { cause: error });
  } finally {
    void waiting.dispose();
    signal.removeEventListener('abort', end);
    // Ends anything still open, including a tunnel through a proxy.
    end();
    response?.destroy();
  }
}

/** The answer's bytes. Node types the chunks as any. */
function body(response: IncomingMessage): AsyncIterable<Buffer> {
  return response;
}

function announcedLength(response: IncomingMessage): number | null {
  const length = Number(response.headers['content-length'] ?? Number.NaN);
  return Number.isSafeInteger(length) ? length : null;
}

function isBroken(error: unknown): boolean {
  return ['ECONNRESET', 'EPIPE', 'ETIMEDOUT'].includes(systemErrorCode(error) ?? '');
}

const REASONS: Readonly<Record<string, DownloadReason>> = {
  ENOTFOUND: { kind: 'host-not-found' },
  EAI_AGAIN: { kind: 'host-not-found' },
  ECONNREFUSED: { kind: 'refused' },
  ECONNRESET: { kind: 'broken' },
  DEPTH_ZERO_SELF_SIGNED_CERT: { kind: 'untrusted' },
  SELF_SIGNED_CERT_IN_CHAIN: { kind: 'untrusted' },
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: { kind: 'untrusted' },
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: { kind: 'untrusted' },
};

/** What an error says of a download: what is known to us, or its own text. */
export function downloadReasonOf(error: unknown): DownloadReason {
  if (error instanceof DownloadError) return error.reason;
  const code = systemErrorCode(error) ?? '';
  // Node's error after failing at several addresses has a code but no text.
  return REASONS[code] ?? { kind: 'said', detail: truncated(errorText(error)) || code };
}
