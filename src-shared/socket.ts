/**
 * Maximum size of one message to the headless host. A longer one closes the whole link, so a page sends none.
 * Every call of the contract needs far less, except for a value of about 6 MiB, four times etcd's default limit.
 * Bytes.
 */
export const MAX_MESSAGE_BYTES = 8 * 1024 * 1024;

/** The host announces any message longer than this, because a page sees a message only when all of it has arrived. Bytes. */
export const LONG_MESSAGE_BYTES = 16 * 1024;

/** How long a ping may wait behind long messages. Milliseconds. */
export const MAX_TRAVEL_MS = 180_000;

/** How long that many bytes take at 10 kB a second. Milliseconds. */
export function travelMs(bytes: number): number {
  return Math.min(bytes / 10, MAX_TRAVEL_MS);
}

/** Says how long the next message is. To the RPC library it is the abort of a call that does not exist. */
export function announcementOf(bytes: number): string {
  return `{"i":"next ${bytes}","t":4}`;
}

/** The bytes that a message announces; 0 for any other message. */
export function announcedIn(message: unknown): number {
  return typeof message === 'string' ? Number(/^\{"i":"next (\d+)"/.exec(message)?.[1] ?? 0) : 0;
}
