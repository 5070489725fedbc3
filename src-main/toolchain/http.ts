import { once } from 'node:events';
import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { request as requestPlain } from 'node:http';
import { request as requestSecure } from 'node:https';
import { connect, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect as connectSecure } from 'node:tls';
import type { DownloadReason } from '@shared/contract/base/reasons';
import { lookup } from '../etcd/client/dials/lookups';
import { ALGORITHMS } from '../etcd/tls/algorithms';
import { systemCas } from '../etcd/tls/certificates';
import { checkServerName, serverNameOf } from '../etcd/tls/server-name';
import { truncated } from '../base/bytes/truncate';
import { requestTunnel } from '../base/http-tunnel';
import type { Environment } from '../base/programs/user-environment';
import { proxyFor } from './proxy';
import { isSafeBase } from './release';

/** A download that failed for a reason that the app knows. */
export class DownloadError extends Error {
  override readonly name = 'DownloadError';

  constructor(
    readonly reason: DownloadReason,
    options?: ErrorOptions,
  ) {
    super(JSON.stringify(reason), options);
  }
}

/** GitHub redirects once, mirrors a few times. */
const MAX_REDIRECTS = 5;
/** What is downloaded gets run, so NODE_TLS_REJECT_UNAUTHORIZED must not switch off the check. */
const VERIFIED = { rejectUnauthorized: true };
const HEADERS = { 'user-agent': 'quorate', accept: '*/*', 'accept-encoding': 'identity' };

/**
 * Requests `url` and resolves when the headers of the answer are there; the caller reads or destroys the body.
 * Follows redirects, but never from https to http. Uses the proxy named in `environment`, which Node's own `fetch`
 * cannot do before Node 24. `signal` aborts the request at any time, including its body. Throws a
 * `DownloadError`, or what Node throws; see `transfer`.
 */
export async function get(url: URL, environment: Environment, signal: AbortSignal): Promise<IncomingMessage> {
  let at = url;
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    const response = await getOnce(at, environment, signal);
    const { location } = response.headers;
    const status = response.statusCode ?? 0;
    if (![301, 302, 303, 307, 308].includes(status) || location === undefined) return response;
    response.destroy();
    const next = new URL(location, at);
    if (next.protocol !== 'https:' && (at.protocol === 'https:' || !isSafeBase(next)))
      throw new DownloadError({ kind: 'insecure-redirect', url: truncated(next.href) });
    at = next;
  }
  throw new DownloadError({ kind: 'redirects', max: MAX_REDIRECTS });
}

async function getOnce(url: URL, environment: Environment, signal: AbortSignal): Promise<IncomingMessage> {
  if (url.protocol !== 'https:' && url.protocol !== 'http:')
    throw new DownloadError({ kind: 'scheme', scheme: url.protocol });
  const bare = new URL(url.origin + url.pathname + url.search);
  // In a tunnel Node assumes the default port 80, and would send a wrong host.
  const headers = { ...HEADERS, host: url.host, ...loginHeader('authorization', url) };
  const proxy = proxyFor(url, environment);
  const via = proxy === null ? null : proxyUrl(proxy);
  if (url.protocol === 'http:') {
    const request = via
      ? requestPlain({ ...proxyOptions(via, signal, headers), path: bare.href })
      : requestPlain(bare, { headers, agent: false, signal, lookup });
    return answer(request);
  }
  const socket = await (via ? tunnel(via, url, signal) : dial(url, signal));
  return answer(requestSecure(bare, { headers, signal, createConnection: () => secured(socket, url) }));
}

async function dial(url: URL, signal: AbortSignal): Promise<Socket> {
  const socket = connect({ host: hostOf(url), port: Number(url.port || 443), signal, lookup });
  await once(socket, 'connect');
  return socket;
}

/** Starts TLS on a connection. A company's proxy or mirror has a certificate from a CA that only the system knows. */
function secured(socket: Socket, url: URL): Socket {
  return connectSecure({
    ...ALGORITHMS,
    ...VERIFIED,
    ca: systemCas(),
    socket,
    host: hostOf(url),
    servername: serverNameOf(url.hostname),
    checkServerIdentity: checkServerName,
  });
}

/** Without the brackets of an IPv6 address. */
function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$/g, '');
}

function proxyUrl(proxy: string): URL {
  // An unescaped / ? or # ends the host early, so a part of the password could be taken for a port.
  if (!URL.canParse(proxy) || /\/\/.*[/?#].*@/.test(proxy))
    throw new DownloadError({ kind: 'proxy-address' });
  const url = new URL(proxy);
  if (url.protocol !== 'http:')
    throw new DownloadError({ kind: 'proxy-scheme', scheme: url.protocol, proxy: url.host });
  return url;
}

async function tunnel(proxy: URL, target: URL, signal: AbortSignal): Promise<Socket> {
  const host = `${target.hostname}:${target.port || '443'}`;
  const { status, socket } = await requestTunnel(proxyOptions(proxy, signal, { host }), host);
  if (socket === null) throw new DownloadError({ kind: 'proxy-status', proxy: proxy.host, status });
  const end = () => void socket.destroy();
  signal.addEventListener('abort', end, { once: true });
  return socket.once('close', () => signal.removeEventListener('abort', end));
}

function proxyOptions(proxy: URL, signal: AbortSignal, headers: Record<string, string>): RequestOptions {
  return {
    host: hostOf(proxy),
    port: proxy.port || '80',
    agent: false,
    headers: { ...headers, ...loginHeader('proxy-authorization', proxy) },
    signal,
    lookup,
  };
}

/** The header with the user and password of an address, if it has any. */
function loginHeader(name: string, { username, password }: URL): Record<string, string> {
  // People leave a % in a password unescaped, which `decodeURIComponent` refuses.
  const login = `${unescape(username)}:${unescape(password)}`;
  return login === ':' ? {} : { [name]: `Basic ${Buffer.from(login).toString('base64')}` };
}

function answer(request: ClientRequest): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request.once('response', resolve);
    // Without a listener Node drops the connection at status 101, and reports neither an answer nor an error.
    request.once('upgrade', (response, socket) => {
      socket.destroy();
      resolve(response);
    });
    // Never removed: an error after the answer also reaches the answer's own stream, which reports it.
    request.on('error', reject);
    request.end();
  });
}
