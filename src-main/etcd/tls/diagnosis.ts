import type { Socket } from 'node:net';
import * as net from 'node:net';
import * as tls from 'node:tls';
import type { FailureValue } from '@shared/contract/base/failures';
import type { OtherServer } from '@shared/contract/base/reasons';
import type { Address } from '@shared/contract/connections';
import { errorText } from '../../base/failure';
import { dialTarget } from '../endpoint';
import { truncated } from '../../base/bytes/truncate';
import { lookup } from '../client/dials/lookups';
import type { Way } from '../way';
import { checkServerName, serverNameOf } from './server-name';

/** The TLS settings to try a connection with. */
export interface TlsAttempt {
  readonly context: tls.SecureContext;
  /** The name that the certificate must have; the endpoint's own host when null. */
  readonly serverName: string | null;
  /** Whether to accept any certificate. */
  readonly skipVerify: boolean;
  /** Whether there is a client certificate. */
  readonly hasCertificate: boolean;
}

/** The limit for each try on a link without delay. Milliseconds. */
export const TRY_MS = 1500;

/** The start of HTTP/2, and an empty SETTINGS frame (RFC 9113, 3.4). */
const PREFACE = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0]),
]);
const SETTINGS = 4;

/** What a try sends, and the protocol that it offers in a TLS handshake. */
interface Greeting {
  readonly protocol: string;
  readonly bytes: Buffer;
}
const HTTP_2: Greeting = { protocol: 'h2', bytes: PREFACE };
const HTTP_1: Greeting = { protocol: 'http/1.1', bytes: Buffer.from('GET /version HTTP/1.0\r\n\r\n') };

/** The codes of a try that the server accepted, and then closed without an answer. */
const HUNG_UP = /^(?:ECONNRESET|EPIPE|)$/;
/** The alert of a server that does not speak the protocol that we offer. */
const NO_PROTOCOL = /ALERT_NO_APPLICATION_PROTOCOL$/;

/** The alerts by which a server refuses a client's certificate, or its absence (RFC 8446, 6.2; RFC 5246, 7.4.6). */
const ABOUT_THE_CLIENT = /CERTIFICATE|UNKNOWN_CA|ACCESS_DENIED|DECRYPT_ERROR|HANDSHAKE_FAILURE/;

/** The server refuses our versions of TLS, or it answers with an older one. */
const OLD_VERSION = /ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/;

/** Node's code for a trusted certificate that does not have the name that was asked for. */
const OTHER_NAME = 'ERR_TLS_CERT_ALTNAME_INVALID';

/** Node's codes for a chain that leads to no trusted CA. Another CA of the same name gives a wrong signature. */
const OTHER_CA = /ISSUER_CERT|SELF_SIGNED|SIGNATURE|CERT_UNTRUSTED/;

/** Why a server's certificate was refused. */
interface Untrusted {
  readonly kind: 'untrusted';
  /** Node's code, which is UNSPECIFIED for many problems. */
  readonly problem: string;
  /** The TLS library's text. */
  readonly detail: string;
  readonly names: string;
}

/** The outcome of a try: the first bytes, or how it ended without any. */
type Outcome =
  | { readonly kind: 'spoke'; readonly bytes: Buffer }
  | { readonly kind: 'silent' }
  | Untrusted
  | { readonly kind: 'ended'; readonly code: string };

/**
 * Finds out why gRPC could not connect. Uses sockets of its own, because gRPC's errors are not reliable about it:
 * wrong protocol, or which certificate was refused and why. The sockets take the same route. null when the cause
 * is unclear, or it works by now. Fails when the route leads nowhere. `tryMs` limits each of up to three tries.
 */
export async function diagnose(
  endpoint: string,
  attempt: TlsAttempt,
  way: Way | undefined,
  tryMs = TRY_MS,
): Promise<FailureValue | null> {
  const target = dialTarget(endpoint);
  const place = (await way?.addressOf(target)) ?? target.address;
  const plain = (greeting = HTTP_2) => tryPlain(place, greeting, tryMs);
  const secure = (greeting = HTTP_2) => trySecure(place, endpoint, attempt, greeting, tryMs);
  const asTyped = target.tls ? secure : plain;
  const outcome = await asTyped();
  // etcd's port for HTTP clients hangs up on HTTP/2, and so does its peer port with TLS.
  if (outcome.kind === 'ended' && (HUNG_UP.test(outcome.code) || NO_PROTOCOL.test(outcome.code))) {
    const answer = await asTyped(HTTP_1);
    const found = answer.kind === 'spoke' && !wantsTls(answer.bytes) ? kindOf(answer.bytes) : null;
    if (found?.kind === 'web') return { code: 'NOT_ETCD', data: { endpoint, found } };
  }
  return target.tls ? ofSecure(endpoint, outcome, attempt, plain) : ofPlain(endpoint, outcome, secure);
}

async function ofPlain(
  endpoint: string,
  outcome: Outcome,
  overTls: () => Promise<Outcome>,
): Promise<FailureValue | null> {
  if (outcome.kind === 'spoke') {
    if (isHttp2(outcome.bytes)) return null;
    if (wantsTls(outcome.bytes)) return { code: 'TLS_MISMATCH', data: { endpoint, speaks: 'tls' } };
    return { code: 'NOT_ETCD', data: { endpoint, found: kindOf(outcome.bytes) } };
  }
  // Go's TLS server silently closes a connection that does not begin with TLS.
  const other = outcome.kind === 'ended' ? await overTls() : outcome;
  return speaksTls(other) ? { code: 'TLS_MISMATCH', data: { endpoint, speaks: 'tls' } } : null;
}

async function ofSecure(
  endpoint: string,
  outcome: Outcome,
  { serverName, hasCertificate }: TlsAttempt,
  plain: () => Promise<Outcome>,
): Promise<FailureValue | null> {
  if (outcome.kind === 'untrusted') {
    const asked = serverName ?? dialTarget(endpoint).host;
    return ofCertificate(endpoint, asked, outcome);
  }
  if (outcome.kind === 'spoke')
    return isHttp2(outcome.bytes)
      ? null
      : { code: 'NOT_ETCD', data: { endpoint, found: kindOf(outcome.bytes) } };
  if (outcome.kind === 'silent') return null;
  if (OLD_VERSION.test(outcome.code)) return { code: 'TLS_TOO_OLD', data: { endpoint } };
  const alert = /ALERT_(.+)$/.exec(outcome.code)?.[1];
  // We offer HTTP/2 alone, which every etcd speaks.
  if (NO_PROTOCOL.test(outcome.code))
    return { code: 'NOT_ETCD', data: { endpoint, found: { kind: 'unknown' } } };
  if (alert !== undefined && ABOUT_THE_CLIENT.test(alert)) {
    if (!hasCertificate) return { code: 'CLIENT_CERTIFICATE_REQUIRED', data: { endpoint } };
    return { code: 'CLIENT_CERTIFICATE_REFUSED', data: { endpoint, detail: words(alert) } };
  }
  if (alert !== undefined) return null;
  const other = await plain();
  if (other.kind !== 'spoke' || isTlsAlert(other.bytes)) return null;
  return isHttp2(other.bytes)
    ? { code: 'TLS_MISMATCH', data: { endpoint, speaks: 'plain' } }
    : { code: 'NOT_ETCD', data: { endpoint, found: kindOf(other.bytes) } };
}

function ofCertificate(endpoint: string, asked: string, { problem, detail, names }: Untrusted): FailureValue {
  if (problem === OTHER_NAME) return { code: 'CERTIFICATE_OTHER_NAME', data: { endpoint, asked, names } };
  if (problem === 'CERT_HAS_EXPIRED')
    return { code: 'CERTIFICATE_EXPIRED', data: { endpoint, reason: 'expired' } };
  if (problem === 'CERT_NOT_YET_VALID')
    return { code: 'CERTIFICATE_EXPIRED', data: { endpoint, reason: 'not-yet-valid' } };
  if (OTHER_CA.test(problem))
    return { code: 'CERTIFICATE_UNTRUSTED', data: { endpoint, detail: words(problem) } };
  return { code: 'CERTIFICATE_REFUSED', data: { endpoint, detail } };
}

/** The TLS library's text for the problem of a chain. The socket keeps only the code. */
function verifyText(socket: tls.TLSSocket): string | undefined {
  const handle = Reflect.get(socket, '_handle') as { verifyError?(): Error | null } | null;
  return handle?.verifyError?.()?.message;
}

/** Turns an OpenSSL code such as `CERT_REVOKED` into words. */
function words(code: string): string {
  return code.toLowerCase().replaceAll('_', ' ');
}

function isHttp2(bytes: Buffer): boolean {
  return bytes.length >= 4 && bytes[3] === SETTINGS && bytes[0] === 0;
}

/** A TLS record of type alert, of any version (RFC 8446, 5.1). */
function isTlsAlert(bytes: Buffer): boolean {
  return bytes[0] === 0x15 && bytes[1] === 3;
}

/** Whether it is how a TLS server answers plain text. */
function wantsTls(bytes: Buffer): boolean {
  return isTlsAlert(bytes) || /HTTPS server/.test(bytes.toString('latin1'));
}

/** The handshake got as far as certificates, or the peer sent an alert of its own. */
function speaksTls(outcome: Outcome): boolean {
  if (outcome.kind === 'ended') return outcome.code.includes('ALERT_') || OLD_VERSION.test(outcome.code);
  return outcome.kind === 'untrusted' || (outcome.kind === 'spoke' && isHttp2(outcome.bytes));
}

function kindOf(bytes: Buffer): OtherServer {
  const [line = ''] = bytes.toString('latin1').split(/\r?\n/, 1);
  return /^HTTP\/1/.test(line) ? { kind: 'web', line: truncated(line) } : { kind: 'unknown' };
}

function tryPlain(place: Address, greeting: Greeting, tryMs: number): Promise<Outcome> {
  const socket = net.connect({ ...place, lookup });
  socket.once('connect', () => socket.write(greeting.bytes));
  return outcomeOf(socket, tryMs);
}

function trySecure(
  place: Address,
  endpoint: string,
  attempt: TlsAttempt,
  greeting: Greeting,
  tryMs: number,
): Promise<Outcome> {
  const { context, serverName, skipVerify } = attempt;
  const name = serverName ?? dialTarget(endpoint).host;
  const socket = tls.connect({
    ...place,
    lookup,
    servername: serverNameOf(name),
    secureContext: context,
    ALPNProtocols: [greeting.protocol],
    // Checked below, so that the reason can be reported.
    rejectUnauthorized: false,
    checkServerIdentity: (_, certificate) => checkServerName(name, certificate),
  });
  socket.once('secureConnect', () => socket.write(greeting.bytes));
  return outcomeOf(socket, tryMs, (settle) =>
    socket.once('secureConnect', () => {
      const problem: unknown = socket.authorizationError;
      if (skipVerify || !problem) return;
      const names = problem === OTHER_NAME ? (socket.getPeerCertificate().subjectaltname ?? '') : '';
      settle({
        kind: 'untrusted',
        problem: errorText(problem),
        detail: verifyText(socket) ?? words(errorText(problem)),
        names: truncated(names.replaceAll(/\b(?:DNS|IP Address):/g, '')),
      });
    }),
  );
}

/** Waits for the first event on the socket, then closes it. */
function outcomeOf(
  socket: Socket,
  tryMs: number,
  more?: (settle: (outcome: Outcome) => void) => void,
): Promise<Outcome> {
  return new Promise((resolve) => {
    const settle = (outcome: Outcome) => {
      clearTimeout(timer);
      resolve(outcome);
      socket.destroy();
    };
    const timer = setTimeout(() => settle({ kind: 'silent' }), tryMs);
    more?.(settle);
    socket.once('data', (bytes: Buffer) => settle({ kind: 'spoke', bytes }));
    socket.on('error', (error) => settle({ kind: 'ended', code: 'code' in error ? String(error.code) : '' }));
    socket.once('close', () => settle({ kind: 'ended', code: '' }));
  });
}
