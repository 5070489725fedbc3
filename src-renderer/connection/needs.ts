import type { KeyRange } from '@shared/contract/keys';

/** What the etcd user's roles must allow for a control to work. */
export type Need =
  /** The role root, which etcd asks for to change members, users and roles. */
  | { readonly kind: 'root' }
  /** Permission to write the whole range. */
  | { readonly kind: 'write'; readonly range: KeyRange }
  /** Permission to write some key in the range, for a control whose keys are chosen later. */
  | { readonly kind: 'writeSome'; readonly range: KeyRange };
