import { expect, test } from 'vitest';
import { decodeTextFile } from './text-file';

const TEXT = 'title: Größe 😀\r\n';

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, little-endian', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16, big-endian', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
])('a file in %s gives its text, without the mark', (_, bytes) => {
  expect(decodeTextFile(bytes)).toBe(TEXT);
});

test.each([
  ['Windows-1252', Buffer.from('title: Größe', 'latin1')],
  ['UTF-16 without a mark', Buffer.from('title: Size', 'utf16le')],
  ['UTF-16 that is cut short', Buffer.from('\ufefftitle', 'utf16le').subarray(0, -1)],
])('a file in %s is refused', (_, bytes) => {
  expect(decodeTextFile(bytes)).toBeNull();
});
