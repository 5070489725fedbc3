import type { CloneRequest, OpenRequest } from '@shared/contract/snapshots';
import { shallowRef } from 'vue';

/** What the area of snapshots has been asked for. */
export const snapshotRequest = shallowRef<
  | { readonly about: 'choose'; readonly file: File | undefined }
  | { readonly about: 'open'; readonly snapshot: OpenRequest }
  | { readonly about: 'clone'; readonly source: CloneRequest['source'] }
  | null
>(null);

/** Opens a snapshot on the engine's machine as a connection, and shows its keys. Reports a failure itself. */
export function openSnapshot(snapshot: OpenRequest): void {
  snapshotRequest.value = { about: 'open', snapshot };
}

/** Asks which snapshot to open; `file` is one that the user has already handed in. */
export function askForSnapshot(file?: File): void {
  snapshotRequest.value = { about: 'choose', file };
}

/** Opens the dialog "Clone to local". */
export function askToClone(source: CloneRequest['source']): void {
  snapshotRequest.value = { about: 'clone', source };
}
