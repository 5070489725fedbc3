import type { ImportPreview } from '@shared/contract/connection-files';
import type { ConnectionDraft } from '@shared/contract/connections';
import * as v from 'valibot';

/** Stores a certificate or a key that a file embeds, and returns its path; '' when the content is neither. */
export type Keep = (name: string, content: Uint8Array) => string;

/** A connection as a file describes it. The contract's schema has not checked it yet. */
export type Described = Pick<ConnectionDraft, 'name' | 'endpoints' | 'user' | 'password' | 'tls'> &
  Partial<ConnectionDraft>;

/** The connections of one file. */
export interface ConnectionSource {
  readonly format: ImportPreview['format'];
  readonly entries: readonly unknown[];
  /** The entry's name, even if the rest of it is wrong; '' without one. */
  nameOf(entry: unknown): string;
  /** Throws valibot's error for an entry of another shape. */
  describe(entry: unknown, keep: Keep): Described;
}

/** The field `name` of an entry; '' without one. */
export function nameIn(entry: unknown): string {
  return v.is(v.object({ name: v.string() }), entry) ? entry.name : '';
}

/** Other tools write '' or null for a field that was left empty. */
export const optionalText = v.pipe(
  v.nullish(v.string(), ''),
  v.transform((text) => (text === '' ? null : text)),
);

/** A form's field may have saved it as text. */
export const portNumber = v.pipe(
  v.union([v.number(), v.pipe(v.string(), v.trim(), v.digits(), v.transform(Number))]),
  v.integer(),
  v.minValue(1),
  v.maxValue(65_535),
);

/** Bytes as a list of numbers, as Node writes a Buffer, or as text. */
export const embeddedBytes = v.pipe(
  v.union([v.array(v.number()), v.object({ data: v.array(v.number()) }), v.string()]),
  v.transform((held) =>
    typeof held === 'string' ? Buffer.from(held) : Buffer.from('data' in held ? held.data : held),
  ),
);

/** The endpoints for a tool's host field, into which people also type a scheme, a port or several hosts. */
export function endpointsOf(hosts: string, port: number, usesTls: boolean): string[] {
  const endpoints = (hosts.match(/[^\s,]+/g) ?? []).map((typed) => {
    const scheme = usesTls || /^https:/i.test(typed) ? 'https' : 'http';
    const address = typed.replace(/^https?:\/\/|\/$/gi, '');
    const host = /^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(address) ? `[${address}]` : address;
    return `${scheme}://${/:\d+$/.test(host) ? host : `${host}:${port}`}`;
  });
  return [...new Set(endpoints)];
}
