import type { AreaName } from '@shared/contract/contract';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';

/**
 * Where a window is: its area, its connection, and the area's parameters, such as the open key. It is stored in the URL
 * fragment, so that it survives a reload and can be shared.
 */
export interface Place {
  readonly area: AreaName;
  /** null for the one that is shown, or for none. */
  readonly connection: ConnectionRef | null;
  readonly parts: Readonly<Record<string, string>>;
}

/** The URL fragment for a place, beginning with "#". */
export function addressOf({ area, connection, parts }: Place): string {
  const query = new URLSearchParams();
  if (connection)
    query.set(connection.kind, connection.kind === 'local' ? connection.cluster : connection.id);
  for (const [name, text] of Object.entries(parts)) query.set(name, text);
  const text = query.toString();
  return `#/${area}${text === '' ? '' : `?${text}`}`;
}

/**
 * The length limit of a parameter; a huge one would freeze the window. The longest key that can be opened is shorter.
 */
const MAX_PART_LENGTH = 20_000;
/** The most parameters that are read. No area needs this many. */
const MAX_PARTS = 32;

/** Parses a URL fragment; null when it names none of `areas`. Drops parameters beyond the limits. */
export function placeAt(hash: string, areas: readonly AreaName[]): Place | null {
  const [, name, query = ''] = /^#\/([a-z]+)(?:\?(.*))?$/s.exec(hash) ?? [];
  const area = areas.find((each) => each === name);
  if (!area) return null;
  const { local, remote, ...parts } = Object.fromEntries(
    [...new URLSearchParams(query.split('&', MAX_PARTS).join('&'))].filter(
      ([, text]) => text.length <= MAX_PART_LENGTH,
    ),
  );
  return { area, connection: connectionOf(local, remote), parts };
}

function connectionOf(local: string | undefined, remote: string | undefined): ConnectionRef | null {
  if (local !== undefined) return { kind: 'local', cluster: local };
  return remote === undefined ? null : { kind: 'remote', id: remote };
}
