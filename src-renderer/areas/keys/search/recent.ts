import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { nameOf } from '../../../connection/choice';
import { preferences } from '../../../settings/preferences';

const MAX_KEYS = 15;
const storedFor = (connection: ConnectionRef) => `quorate.keys.recent ${nameOf(connection)}`;

/** The keys that were opened lately, the latest first, as escaped text, which has no line ends. */
export function recentKeys(connection: ConnectionRef): readonly string[] {
  return preferences.get(storedFor(connection))?.split('\n') ?? [];
}

/** Remembers that a key was opened. */
export function noteOpened(connection: ConnectionRef, key: Uint8Array): void {
  const keys = new Set([toText(key), ...recentKeys(connection)]);
  preferences.set(storedFor(connection), [...keys].slice(0, MAX_KEYS).join('\n'));
}
