/** Begins each masked value of an export. It is part of the value, so it survives any format and any conversion. */
const MARK = Buffer.from('[masked by Quorate] ');

/** The value that an export holds in place of one with secrets. */
export function markedAsMasked(masked: string): Uint8Array {
  return Buffer.concat([MARK, Buffer.from(masked)]);
}

export function isMaskedValue(value: Uint8Array): boolean {
  return value[0] === MARK[0] && MARK.equals(value.subarray(0, MARK.length));
}
