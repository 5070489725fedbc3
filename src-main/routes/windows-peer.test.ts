import { expect, test } from 'vitest';
import { peerProcess } from './windows-peer';

const table = [
  '  TCP    127.0.0.1:5000         127.0.0.1:6000         HERGESTELLT     11',
  '  TCP    127.0.0.1:6000         127.0.0.1:5000         HERGESTELLT     22',
  '  TCP    127.0.0.1:6001         127.0.0.1:5000         WARTEND         0',
  '',
].join('\r\n');

test.each([
  [6000, 22],
  [6001, null],
  [600, null],
])('the process behind port %d is %s, in any language', (remotePort, pid) => {
  expect(peerProcess(table, { localPort: 5000, remotePort })).toBe(pid);
});
