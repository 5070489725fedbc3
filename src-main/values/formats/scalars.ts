import { once } from '@shared/values/once';
import { type Format, EncodeError } from '../format/format';
import { textOf } from '../format/preview';

const NS_PER_SECOND = 10n ** 9n;
/** From 2001 to 2096: a number outside of it is hardly a time. Seconds. */
const [EARLIEST, LATEST] = [10n ** 9n, 4n * 10n ** 9n];

/** Any bytes of the right length are a number or a UUID, so these formats are only offered. */
const offeredAt = (value: Buffer, ...lengths: number[]) =>
  lengths.includes(value.length) && textOf(value) === null ? 'possible' : null;

function matched(content: Buffer, pattern: RegExp): RegExpExecArray {
  const match = pattern.exec(content.toString().trim());
  if (!match) throw new EncodeError();
  return match;
}

function bigEndian(integer: bigint, length: number): Buffer {
  if (BigInt.asUintN(8 * length, integer) !== integer) throw new EncodeError();
  return Buffer.from(integer.toString(16).padStart(2 * length, '0'), 'hex');
}

/** An unsigned big-endian integer of 8 or 16 bytes. */
export const number: Format = {
  language: 'text',
  detect: (value) => offeredAt(value, 8, 16),
  decode: (value) => Buffer.from(BigInt(`0x${value.toString('hex')}`).toString()),
  encode: (content, before) => bigEndian(BigInt(matched(content, /^\d{1,39}$/)[0]), before.length),
};

/** How many of its units make a second, for a Unix time in seconds down to nanoseconds. */
function unitsPerSecond(value: Buffer): bigint {
  const count = value.readBigUInt64BE();
  const units = [1n, 1000n, 1_000_000n, NS_PER_SECOND].find(
    (each) => count / each >= EARLIEST && count / each < LATEST,
  );
  if (units === undefined) throw new EncodeError();
  return units;
}

const toSecond = (ms: number) => new Date(ms).toISOString().slice(0, 19);

/** A Unix time of 8 bytes, big-endian, in RFC 3339 with all of its digits. */
export const time: Format = {
  language: 'text',
  detect: (value) => offeredAt(value, 8),
  decode(value) {
    const [count, units] = [value.readBigUInt64BE(), unitsPerSecond(value)];
    const fraction = String(units + (count % units)).slice(1);
    return Buffer.from(`${toSecond(Number(count / units) * 1000)}${fraction && '.'}${fraction}Z`);
  },
  encode(content, before) {
    const [, second = '', fraction = ''] = matched(content, /^(.{19})(?:\.(\d{1,9}))?Z$/);
    const ms = Date.parse(`${second}Z`);
    // February 30 would be taken for a day in March.
    if (Number.isNaN(ms) || toSecond(ms) !== second) throw new EncodeError();
    const ns = BigInt(ms / 1000) * NS_PER_SECOND + BigInt(fraction.padEnd(9, '0'));
    const unit = NS_PER_SECOND / unitsPerSecond(before);
    if (ns % unit !== 0n) throw new EncodeError(second.length);
    return bigEndian(ns / unit, 8);
  },
};

/** RFC 9562, of any version. */
export const uuid: Format = {
  language: 'text',
  detect: (value) => offeredAt(value, 16),
  decode: (value) => Buffer.from(value.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')),
  encode: (content) =>
    Buffer.from(matched(content, /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i)[0].replaceAll('-', ''), 'hex'),
};

/** The readable parts of a binary value, a line each, as `strings` prints them. */
export const strings: Format = {
  language: 'text',
  detect: once((value: Buffer) => (textOf(value) === null ? 'possible' : null)),
  decode(value) {
    const parts = value.toString('latin1').match(/[ -~]{4}[ -~]*/g);
    if (!parts) throw new EncodeError();
    return Buffer.from(parts.join('\n'));
  },
};
