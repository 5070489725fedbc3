import { expect, it, vi } from 'vitest';
import { pretendPlatform } from '../../test/support/other-system';
import { conPty } from './conpty';
import { loadNodePty } from './node-pty';
import { Terminal } from './terminal';

/** As on Windows, it ends only by `kill`, which refuses a signal. Its pid is higher than that of any process. */
const pty = vi.hoisted(() => {
  let exited: (end: { exitCode: number }) => void = () => undefined;
  return {
    pid: 2 ** 30,
    onData: vi.fn(),
    onExit: (listener: typeof exited) => (exited = listener),
    kill: vi.fn((signal?: string) => {
      if (signal !== undefined) throw new Error('Signals not supported on windows.');
      exited({ exitCode: 1 });
    }),
  };
});
vi.mock('@lydell/node-pty', () => ({ spawn: () => pty }));

it('on Windows, closing a terminal closes its console, once', async () => {
  pretendPlatform('win32');
  const start = { file: 'pwsh.exe', args: [], env: {}, folder: 'C:\\' };
  const terminal = new Terminal({ spawn: await loadNodePty(), start, size: { columns: 80, rows: 24 } });
  await terminal.end(100);
  expect(terminal.exit.value).toEqual({ code: 1, signal: null });
  await terminal.end(100);
  expect(pty.kill).toHaveBeenCalledOnce();
});

it('only a terminal on Windows has a build number', () => {
  expect(conPty('win32', '10.0.22631')).toEqual({ windowsBuild: 22_631 });
  expect(conPty('darwin', '24.1.0')).toEqual({});
});
