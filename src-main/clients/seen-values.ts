// A relay's reports are JSON. These give its values as the contract has them.

export function isoTime(ms: number): string {
  return new Date(ms).toISOString();
}

export function keyBytes(base64: string): Buffer {
  return Buffer.from(base64, 'base64');
}
