import * as v from 'valibot';
import { bytes } from './bytes';
import { type ConnectionRef, connectionRef } from './connection-ref';
import { count } from './numbers';

/** What a write does, as the user would name it. */
const writeAction = v.picklist([
  'put',
  'delete',
  'deleteFolder',
  'edit',
  'txn',
  'apply',
  'undo',
  'grantLease',
  'renewLease',
  'keepAlive',
  'revokeLease',
  'revokeLeases',
  'compact',
  'defragment',
  'disarm',
  'workload',
  'playground',
  'addMember',
  'promoteMember',
  'removeMember',
  'updateMember',
  'moveLeader',
  'user',
  'role',
  'auth',
]);
export type WriteAction = v.InferOutput<typeof writeAction>;

/** The most keys that a question lists. */
export const MAX_ASKED_KEYS = 20;

/** A key and what it becomes. */
export interface IntendedKey {
  readonly key: Uint8Array;
  /** null deletes the key. */
  readonly value: Uint8Array | null | 'kept' | 'unknown';
  /** The other key of a move. A value that is secret under one name stays hidden under the other. */
  readonly twin?: Uint8Array;
}

/** What the engine holds under an ID, and whose connection it knows: a plan, a change of the journal, or a list of leases. */
export interface WriteHandle {
  readonly kind: 'plan' | 'change' | 'leaseList';
  readonly id: string;
}

/** What a call is about to write. */
export interface WriteIntent {
  readonly action: WriteAction;
  readonly to: ConnectionRef | WriteHandle;
  /** The folder, lease, member, user or role concerned, as shown. Never a secret. */
  readonly subject?: string;
  readonly keys?: readonly IntendedKey[];
  /** How many keys or leases are concerned, when `keys` does not list them all; null when that is not known. */
  readonly count?: number | null;
}

/** A write whose connection is known. */
export interface ResolvedWrite extends Pick<WriteIntent, 'subject' | 'keys' | 'count'> {
  readonly connection: ConnectionRef;
}

/** `masked` is what is shown until the user asks for the secrets; absent when there are none. */
const side = v.object({ value: bytes, masked: v.optional(v.string()) });

/** null: the key is absent. `unknown`: the value could not be read, or is too large to send. */
const keyState = v.union([side, v.null(), v.literal('unknown')]);
const keyDiff = v.object({ key: bytes, before: keyState, after: keyState });
export type KeyDiff = v.InferOutput<typeof keyDiff>;

/** What the user is asked before a write. */
export const writeQuestion = v.object({
  connection: connectionRef,
  /** The connection's name. */
  name: v.string(),
  action: writeAction,
  subject: v.nullable(v.string()),
  /** The first of the keys, now and after the write. */
  keys: v.array(keyDiff),
  /** How many keys or leases are concerned in all; null when that does not apply or is not known. */
  count: v.nullable(count),
});
export type WriteQuestion = v.InferOutput<typeof writeQuestion>;

/** What a caller says about a call, besides its input: `engine.keys.put(input, { context: { confirmed: true } })`. */
export interface Confirmable {
  /** The user has seen what the call writes and to which cluster, and has agreed. */
  readonly confirmed?: boolean;
}

/** The header that carries `confirmed` over every transport. */
export function confirmationHeader({ confirmed }: Confirmable): { confirmed?: 'yes' } {
  return confirmed ? { confirmed: 'yes' } : {};
}
