import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

/** A key, its value, and the ID of its lease in hex. */
export type Entry = readonly [key: string | Uint8Array, value: string | Uint8Array, lease?: string];

/** The leases of the samples. Each ID is larger than 2^53, as those that etcd chooses are. */
export const LEASES = {
  events: '694d8b1d8c332b01',
  patroni: '694d8b1d8c332b02',
  cilium: '694d8b1d8c332b03',
  sessions: '694d8b1d8c332b04',
  /** 7587873906211629829 in decimal. */
  services: '694d8b1d8c332b05',
} as const;

/** When the samples claim to have been written: 2025-10-09T08:53:20Z, in seconds since 1970. */
export const WRITTEN_AT = 1_760_000_000;

type Field = number | bigint | string | Uint8Array;

/** A protobuf message with these fields by number. An array is a repeated field. */
export function message(fields: Readonly<Record<number, Field | Field[]>>): Uint8Array {
  const writer = new BinaryWriter();
  for (const [no, values] of Object.entries(fields))
    for (const value of [values].flat()) {
      const isNumber = typeof value === 'number' || typeof value === 'bigint';
      if (isNumber) writer.tag(Number(no), WireType.Varint).int64(value);
      else writer.tag(Number(no), WireType.LengthDelimited).bytes(Buffer.from(value));
    }
  return writer.finish();
}

/** Compact JSON, as programs store it. */
export function json(value: object): string {
  return JSON.stringify(value);
}

/** Eight bytes, the most significant first. */
export function bigEndian(value: bigint): Uint8Array {
  return Buffer.from(value.toString(16).padStart(16, '0'), 'hex');
}
