import { int64 } from '@shared/contract/base/numbers';
import * as v from 'valibot';
import { LineMistake } from './mistake';

/** A revision, a version or a limit. */
export function numberIn(text: string): string {
  if (!v.is(int64, text)) throw new LineMistake('number', text);
  return String(BigInt(text));
}

/** etcdctl takes a lease's ID in hex, with a sign for the upper half of the IDs. */
export function leaseIn(text: string): string {
  const [, sign, digits] = /^(-?)([\da-f]{1,16})$/i.exec(text) ?? [];
  if (digits === undefined) throw new LineMistake('lease', text);
  const size = BigInt(`0x${digits}`);
  return BigInt.asUintN(64, sign ? -size : size).toString(16);
}
