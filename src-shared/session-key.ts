/**
 * A page of the headless host proves its session with a key of its own, because a browser sends a cookie to every
 * server on the same host, whatever its port. Scripts of one origin (host and port) alone can read the key.
 */

/**
 * The item of `localStorage` that has the key; all tabs share it. The audience's key is in `sessionStorage`, so that it does not
 * replace the presenter's in the same browser.
 */
export const KEY_ITEM = 'quorate.key';

/**
 * The item of `localStorage` with a second secret, which the page never sends. The host greets with it, so a server that
 * takes the address after the host has ended cannot pose as it. The audience has none, and nothing to give away.
 */
export const COUNTERSIGN_ITEM = 'quorate.countersign';

/** The host's first message to a presenter. To the RPC library it is the abort of a call that does not exist. */
export function greetingOf(countersign: string): string {
  return `{"i":"host ${countersign}","t":4}`;
}

/** The protocol of the WebSocket. The page offers it together with `keyProtocol`; the host chooses this one. */
export const SOCKET_PROTOCOL = 'quorate';

const PREFIX = 'quorate.key.';

/** Carries the key, because a page can set no other header of a WebSocket's request. */
export function keyProtocol(key: string): string {
  return `${PREFIX}${key}`;
}

/** The key among the offered protocols, as in the header; null when there is none. */
export function keyOffered(protocols: string | undefined): string | null {
  const offered = protocols?.split(',').map((each) => each.trim()) ?? [];
  return offered.find((each) => each.startsWith(PREFIX))?.slice(PREFIX.length) ?? null;
}

/** The header with which a plain request asks whether the key is still good. */
export const KEY_HEADER = 'x-quorate-key';
