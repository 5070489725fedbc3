import type { AreaName } from '@shared/contract/contract';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';

/**
 * Where a window is: its area, its connection, and what the area says of itself, such as its open key. As a text it
 * is the part of the address behind "#", so that it survives a reload and can be sent to somebody.
 */
export interface Place {
  readonly area: AreaName;
  /** null for the one that is shown, or for none. */
  readonly connection: ConnectionRef | null;
  readonly parts: Readonly<Record<string, string>>;
}

/** The part of an address that leads to a place, beginning with "#". */
export function addressOf({ area, connection, parts }: Place): string {
  const query = new URLSearchParams();
  if (connection)
    query.set(connection.kind, connection.kind === 'local' ? connection.cluster : connection.id);
  for (const [name, text] of Object.entries(parts)) query.set(name, text);
  const text = query.toString();
  return `#/${area}${text === '' ? '' : `?${text}`}`;
}

/** Any web page can open an address, and a huge part would block the window. The longest key has fewer characters. */
const LONGEST_PART = 20_000;
/** Thousands of parts would block it, too. No area needs this many. */
const MOST_PARTS = 32;

/** The place that an address leads to, among `areas`; null when it leads to none. Parts that are too long or too many are left out. */
export function placeAt(hash: string, areas: readonly AreaName[]): Place | null {
  const [, name, query = ''] = /^#\/([a-z]+)(?:\?(.*))?$/s.exec(hash) ?? [];
  const area = areas.find((each) => each === name);
  if (!area) return null;
  const { local, remote, ...parts } = Object.fromEntries(
    [...new URLSearchParams(query.split('&', MOST_PARTS).join('&'))].filter(
      ([, text]) => text.length <= LONGEST_PART,
    ),
  );
  return { area, connection: connectionOf(local, remote), parts };
}

function connectionOf(local: string | undefined, remote: string | undefined): ConnectionRef | null {
  if (local !== undefined) return { kind: 'local', cluster: local };
  return remote === undefined ? null : { kind: 'remote', id: remote };
}
