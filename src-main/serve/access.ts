import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { networkInterfaces } from 'node:os';
import { KEY_HEADER, keyOffered } from '@shared/session-key';
import type { Place } from './listen';

/** Why a request was refused. */
export type Refusal = 'foreign-host' | 'foreign-origin' | 'no-session';

/** A newly started browser requests its page within this time. Milliseconds. */
const TICKET_LIFE_MS = 60_000;

/**
 * Decides who may talk to the server. A browser gets a session from the address with the token, which is valid as
 * long as the server runs. The session is a cookie, which opens the window's files, and a key that the page keeps,
 * which opens the engine: browsers send the cookie to every server of this machine, whatever its port, but no page
 * of another port can read the key. Whoever has the token can also get a ticket instead, valid once and briefly: for
 * a browser that a program starts.
 *
 * Any web page can make a browser send requests to loopback. So the Host must be one of ours, which excludes a
 * foreign name that points here (DNS rebinding), and a WebSocket must come from one of our pages.
 */
export class Access {
  /** 256 random bits, part of the printed address. */
  readonly token = randomBytes(32).toString('base64url');
  readonly #session = randomBytes(32).toString('base64url');
  /** What a page shows to use the engine; independent of the cookie. */
  readonly key = randomBytes(32).toString('base64url');
  /** What the server shows in return: see `COUNTERSIGN_ITEM`. */
  readonly countersign = randomBytes(32).toString('base64url');
  /** Token and key in one, for those who may only watch: see `isOpenToAudience`. */
  readonly #audienceKey = randomBytes(16).toString('base64url');
  readonly audienceUrl: string;
  readonly #now: () => number;
  #ticket: { readonly text: string; readonly until: number } | null = null;
  readonly #cookie: string;
  readonly #hosts: ReadonlySet<string>;
  readonly #localhost: string;
  /** Its address as a page's, such as `http://127.0.0.1:8080`. */
  readonly origin: string;

  constructor({ address, port, name: ownName = nameOf(address) }: Place, now = () => performance.now()) {
    this.#now = now;
    // All ports of a host share cookies, so the name keeps two servers apart.
    this.#cookie = `quorate_${port}`;
    const withPort = (name: string) => (port === 80 ? name : `${name}:${port}`);
    this.#hosts = new Set([ownName, ...hostNames(address)].map(withPort));
    this.#localhost = withPort('localhost');
    this.origin = `http://${withPort(ownName)}`;
    this.audienceUrl = `http://${withPort(outerNameOf(address))}/?token=${this.#audienceKey}`;
  }

  /**
   * Whether a request calls us localhost. That name leads to 127.0.0.1 and to ::1, where another user's server may have the
   * same port, and would get the session: such a request is sent on to `origin`.
   */
  isAmbiguous({ headers }: IncomingMessage): boolean {
    return headers.host?.toLowerCase() === this.#localhost;
  }

  /** The refusal of a request that does not name this server as its Host; null when it does. */
  refusedHost({ headers }: IncomingMessage): Refusal | null {
    return this.#hosts.has(headers.host?.toLowerCase() ?? '') ? null : 'foreign-host';
  }

  /** Why a request other than for the door is refused; null when it is allowed. */
  refused(request: IncomingMessage): Refusal | null {
    return this.refusedHost(request) ?? (this.#hasSession(request) ? null : 'no-session');
  }

  /** The same for a WebSocket, which a page of any origin could open. */
  refusedUpgrade(request: IncomingMessage): Refusal | null {
    const { host, origin } = request.headers;
    const foreign = origin !== `http://${host ?? ''}`;
    if (foreign) return this.refusedHost(request) ?? 'foreign-origin';
    return (
      this.refusedHost(request) ??
      (this.#isKey(keyOffered(request.headers['sec-websocket-protocol'])) ? null : 'no-session')
    );
  }

  /** Whether a plain request has a key that would open a WebSocket. */
  hasKey({ headers }: IncomingMessage): boolean {
    const key = headers[KEY_HEADER];
    return this.#isKey(typeof key === 'string' ? key : null);
  }

  #isKey(text: string | null): boolean {
    return text !== null && (sameText(text, this.key) || this.isAudienceKey(text));
  }

  isAudienceKey(text: string): boolean {
    return sameText(text, this.#audienceKey);
  }

  /** Whether a WebSocket lacks the presenter's key, so that it may only watch. */
  isAudience({ headers }: IncomingMessage): boolean {
    return !sameText(keyOffered(headers['sec-websocket-protocol']) ?? '', this.key);
  }

  /** Whether `token` is the token, or the ticket, which is then used up. */
  admits(token: string): boolean {
    return this.isToken(token) || this.#takeTicket(token);
  }

  isToken(text: string): boolean {
    return sameText(text, this.token);
  }

  /** Makes a ticket that replaces the token once, within a minute; invalidates the previous ticket. */
  makeTicket(): string {
    const text = randomBytes(32).toString('base64url');
    this.#ticket = { text, until: this.#now() + TICKET_LIFE_MS };
    return text;
  }

  #takeTicket(text: string): boolean {
    const ticket = this.#ticket;
    if (ticket === null || !sameText(text, ticket.text)) return false;
    this.#ticket = null;
    return this.#now() < ticket.until;
  }

  /** The Set-Cookie header value that starts a session. */
  get sessionCookie(): string {
    return `${this.#cookie}=${this.#session}; HttpOnly; SameSite=Strict; Path=/`;
  }

  #hasSession({ headers }: IncomingMessage): boolean {
    // Another server of this machine can set more cookies of this name.
    const cookies = headers.cookie?.split(/; ?/) ?? [];
    return cookies.some((cookie) => sameText(cookie, `${this.#cookie}=${this.#session}`));
  }
}

/** Compares in constant time, wherever the texts differ. Their length is no secret. */
function sameText(a: string, b: string): boolean {
  const [left, right] = [Buffer.from(a), Buffer.from(b)];
  return left.length === right.length && timingSafeEqual(left, right);
}

/** The valid names of a server on `address`, as in a Host header. */
function hostNames(address: string): string[] {
  if (!isAny(address)) return [nameOf(address)];
  const own = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  return ['127.0.0.1', '[::1]', ...own.map((one) => nameOf(one.address))];
}

/** The name by which this machine reaches a server on `address`. */
function nameOf(address: string): string {
  if (isAny(address)) return '127.0.0.1';
  return address.includes(':') ? `[${address}]` : address;
}

/** The name by which other machines reach it, if they can. */
function outerNameOf(address: string): string {
  const own = isAny(address) ? Object.values(networkInterfaces()).flat() : [];
  return own.find((one) => one?.family === 'IPv4' && !one.internal)?.address ?? nameOf(address);
}

function isAny(address: string): boolean {
  return address === '0.0.0.0' || address === '::';
}
