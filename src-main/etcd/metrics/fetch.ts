import * as http from 'node:http';
import type { Socket } from 'node:net';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import type { MetricsProblem } from '@shared/contract/metrics';
import { truncated } from '../../base/bytes/truncate';
import { reasonOfSystemError } from '../../base/connection-reason';
import { errorText, Failure, isFailure, systemErrorCode } from '../../base/failure';
import { openSocket, type Reach } from '../client/socket';
import { type DialTarget, dialTarget } from '../endpoint';
import { linkedAbort, orCancelled } from '../signals';
import { readScrape, type Scrape } from './scrape';

/** etcd sends some 200 kB, and 1 MB with `--metrics=extensive`. Bytes. */
const MAX_BYTES = 16 * 1024 ** 2;

export type Fetched = { readonly scrape: Scrape } | { readonly problem: MetricsProblem };

/**
 * Reads `/metrics` at an address such as `http://127.0.0.1:2381`, through the connection's route and with its TLS settings. It
 * sends no user or password, and follows no redirect.
 */
export async function fetchScrape(
  address: string,
  reach: Reach,
  limitMs: number,
  signal: AbortSignal,
): Promise<Fetched> {
  const target = dialTarget(address);
  const limit = linkedAbort(signal);
  const timer = setTimeout(() => limit.abort(), limitMs);
  const opening = openSocket(target, reach, 'http/1.1');
  try {
    const answer = await get(target, await orCancelled(opening, limit.signal, 'metrics'), limit.signal);
    const [at, status = 0] = [Date.now(), answer.statusCode];
    if (status !== 200) return { problem: { kind: 'status', address, status } };
    const scrape = readScrape(await textOf(answer), at);
    return scrape ? { scrape } : { problem: { kind: 'not-metrics', address } };
  } catch (error) {
    if (systemErrorCode(error)?.startsWith('HPE_')) return { problem: { kind: 'not-metrics', address } };
    const late = new Failure('ENDPOINT_UNREACHABLE', {
      endpoint: address,
      reason: { kind: 'not-within', ms: limitMs },
    });
    const failure = reach.way?.problem(target) ?? (limit.signal.aborted ? late : unreachable(address, error));
    return { problem: { kind: 'failed', address, failure: failure.value } };
  } finally {
    clearTimeout(timer);
    void limit.dispose();
    opening.then((socket) => socket.destroy()).catch(() => undefined);
  }
}

function get({ authority }: DialTarget, socket: Socket, signal: AbortSignal): Promise<http.IncomingMessage> {
  const headers = { host: authority, accept: 'text/plain', 'accept-encoding': 'gzip' };
  return new Promise((resolve, reject) => {
    http
      .get({ path: '/metrics', headers, signal, createConnection: () => socket }, resolve)
      .on('error', reject);
  });
}

/** '' when it is too long to be etcd's. */
async function textOf(answer: http.IncomingMessage): Promise<string> {
  const isPacked = answer.headers['content-encoding'] === 'gzip';
  const body: Readable = isPacked
    ? pipeline(answer, createGunzip({ chunkSize: 65_536 }), () => undefined)
    : answer;
  let text = '';
  for await (const part of body.setEncoding('utf8')) {
    text += String(part);
    if (text.length > MAX_BYTES) return '';
  }
  return text;
}

function unreachable(endpoint: string, error: unknown): Failure {
  if (isFailure(error)) return error;
  const detail = truncated(errorText(error));
  const reason = reasonOfSystemError(systemErrorCode(error) ?? '') ?? { kind: 'said', detail };
  return new Failure('ENDPOINT_UNREACHABLE', { endpoint, reason });
}
