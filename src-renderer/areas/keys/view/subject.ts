import type { TreeRow } from '@shared/contract/keys';
import type { Action } from '../../../actions/action';

/** A key, a folder, or a path that is both. */
export interface KeySubject {
  readonly kind: TreeRow['kind'];
  readonly path: Uint8Array;
  /** Whether the key exists now; says nothing about a folder. */
  readonly exists: boolean;
}

/** The folder that holds all keys. */
export const ALL_KEYS: KeySubject = { kind: 'folder', path: new Uint8Array(0), exists: false };

export const isKey = ({ kind }: KeySubject): boolean => kind !== 'folder';
export const isFolder = ({ kind }: KeySubject): boolean => kind !== 'key';

/** The sections of a key's menu, from the top. */
export const SECTIONS = [
  'open',
  'new',
  'history',
  'files',
  'copy',
  'access',
  'find',
  'folder',
  'reload',
  'remove',
] as const;

/** An action on a key or a folder. */
export interface KeyAction extends Action<KeySubject> {
  readonly section: (typeof SECTIONS)[number];
  /** Its name when it runs on `ALL_KEYS`, which the tree's own menu and the palette then offer. */
  readonly forAll?: () => string;
}
