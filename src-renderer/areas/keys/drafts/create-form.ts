import { bytesEqual, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue, LeaseChoice } from '@shared/contract/keys';
import type { FailureCode } from '@shared/contract/base/failures';
import { readLeaseId } from '@shared/lease-id';
import { nameOf } from '../../../connection/choice';
import { failureOf } from '../../../rpc/failure';
import type { Sender } from '../../../rpc/wire';
import { defineKeptForm } from '../../../ui/form/kept-form';
import { autoMode } from '../../../values/value-mode';
import { type Draft, draftWith, typed } from './drafts';

/** The input of the form that creates a key. */
export interface CreateInput {
  /** Starts with the prefix that the form was opened for. */
  key: string;
  /** As a draft of a key that does not exist. */
  value: Draft | null;
  lease: string;
  /** For a copy, the value that it began with. */
  original?: Uint8Array | undefined;
  /** Set while it is being written. The dialog that sent it may be gone by now. */
  sender?: Sender | undefined;
}

const NOTHING = new Uint8Array(0);
/** The value as it was typed, in one mode. */
export function valueTyped(mode: Draft['mode'], text: string): Draft | null {
  return typed(NOTHING, null, mode, text);
}
export const useCreateForms = defineKeptForm('key', (): CreateInput => ({
  key: '',
  value: valueTyped('text', ''),
  lease: '',
}));

/** What the form begins with. */
export interface CreateStart {
  readonly key: string;
  /** The position in the key where the user starts typing. */
  readonly nameAt: number;
  readonly value: Draft | null;
  readonly lease: string;
}

/** A new key begins with a prefix. One that is a copy begins with the whole key and exactly its value. */
export function startOf(
  prefix: Uint8Array,
  copied: Pick<KeyValue, 'key' | 'value'> | null,
  lease: string,
): CreateStart {
  const [key, nameAt] = [toText(copied?.key ?? prefix), toText(prefix).length];
  const value = copied ? draftWith(NOTHING, copied.value, autoMode(copied.value)) : valueTyped('text', '');
  return { key, nameAt, value, lease };
}

/** The name of the form for copies of a key. No prefix has the NUL in its text. */
export function copyNameOf(connection: ConnectionRef, key: Uint8Array): string {
  return `${formNameOf(connection, key)}\0`;
}
/**
 * The name of the form for new keys with that prefix, and with that lease if it is not '': what is typed for one of them is
 * never shown for another.
 */
export function formNameOf(connection: ConnectionRef, prefix: Uint8Array, lease = ''): string {
  return `${startOfNames(connection)}${toText(prefix)}${lease && `\0${lease}`}`;
}
/** Whether a form of that name is for new keys of the connection. */
export function isFormOf(connection: ConnectionRef, formName: string): boolean {
  return formName.startsWith(startOfNames(connection));
}
/** JSON ends at its bracket, so that no connection's name is the start of another's. */
function startOfNames(connection: ConnectionRef): string {
  return JSON.stringify([nameOf(connection)]);
}

/** Whether something would be lost with the form. */
export function hasInput({ value }: CreateInput): boolean {
  return value !== null && value.text !== '';
}

/** Gives a kept copy the value that its original has now, unless the user has edited that value or has sent it. */
export function followOriginal(
  input: CreateInput,
  { value }: CreateStart,
  now: Uint8Array | undefined,
): void {
  const { original, sender } = input;
  const kept = input.value?.bytes;
  if (!now || !kept || !original) return;
  const isUntouched = !sender && bytesEqual(kept, original);
  if (isUntouched && !bytesEqual(now, original)) Object.assign(input, { value, original: now });
}

/** Whether the user typed anything into a form that began like that. */
export function isTyped(input: CreateInput, { key, value, lease }: CreateStart): boolean {
  const isValueTyped = hasInput(input) && input.value?.text !== value?.text;
  return isValueTyped || !['', lease].includes(input.lease) || (input.key !== '' && input.key !== key);
}

/** A field of the form that creates a key. */
export type CreateField = 'key' | 'value' | 'lease';

const fields: Readonly<Partial<Record<FailureCode, CreateField>>> = {
  KEY_EMPTY: 'key',
  PERMISSION_DENIED: 'key',
  REQUEST_TOO_LARGE: 'value',
  LEASE_NOT_FOUND: 'lease',
};

/** The field that a failure of the put belongs to; null for none of them. */
export function fieldOfFailure(error: unknown): CreateField | null {
  const code = failureOf(error)?.code;
  return code === undefined ? null : (fields[code] ?? null);
}

/** The typed lease, in any notation that `readLeaseId` reads; none for an empty field. */
export function readLease(
  text: string,
): { readonly ok: true; readonly lease: LeaseChoice } | { readonly ok: false } {
  if (text.trim() === '') return { ok: true, lease: { kind: 'none' } };
  const id = readLeaseId(text);
  return id === null ? { ok: false } : { ok: true, lease: { kind: 'lease', id } };
}
