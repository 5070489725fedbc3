import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { shallowRef } from 'vue';

/** A snapshot on the engine's machine. `origin` is the connection that it is a backup of, whose namespace it gets. */
interface SnapshotAt {
  readonly path: string;
  readonly origin?: ConnectionRef;
}

/** What a local cluster is cloned from: a file, or a remote connection or open snapshot. */
export type CloneSource = { readonly path: string } | { readonly connection: ConnectionRef };

/** What the area of snapshots has been asked for. */
export const snapshotRequest = shallowRef<
  | { readonly about: 'choose'; readonly file?: File }
  | ({ readonly about: 'open' } & SnapshotAt)
  | { readonly about: 'clone'; readonly source: CloneSource }
  | null
>(null);

/** Opens a snapshot as a connection and shows its keys. Reports a failure itself. */
export function openSnapshot(snapshot: SnapshotAt): void {
  snapshotRequest.value = { about: 'open', ...snapshot };
}

/** Asks which snapshot to open; `file` is one that the user has already handed in. */
export function askForSnapshot(file?: File): void {
  snapshotRequest.value = { about: 'choose', ...(file && { file }) };
}

/** Opens the dialog "Clone to local". */
export function askToClone(source: CloneSource): void {
  snapshotRequest.value = { about: 'clone', source };
}
