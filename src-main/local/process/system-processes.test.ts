import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { pretendPlatform, standInProgram } from '../../../test/support/other-system';
import { processStart } from '../../base/programs/process-start';
import { PosixProcesses } from './processes-posix';
import { WindowsProcesses } from './processes-windows';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-table-'));
  return () => rmSync(folder, { recursive: true });
});

it('Windows’ table has paths whole, although PowerShell writes the OEM code page', async () => {
  const all = ['C:\\Users\\José\\etcd.exe', '--data-dir=C:\\Users\\José\\数据'];
  const row = {
    ProcessId: 7,
    ExecutablePath: all[0],
    CommandLine: all.join(' '),
    Start: '2026-11-23T17:16:50Z',
  };
  standInProgram(
    folder,
    'powershell',
    String.raw`const json = JSON.stringify(${JSON.stringify(row)});
    const asked = process.argv.at(-1).includes('ToBase64String([Text.Encoding]::UTF8');
    const text = asked ? Buffer.from(json).toString('base64') : json;
    const inCodePage850 = text.replace(/[^ -~]/g, (letter) => (letter === 'é' ? '\x82' : '?'));
    process.stdout.write(inCodePage850 + '\r\n', 'latin1');`,
  );
  expect(await new WindowsProcesses().list()).toMatchObject([{ executable: all[0], command: { all } }]);
});

it('on macOS a process keeps its start time when the user travels to another time zone', async () => {
  pretendPlatform('darwin');
  standInProgram(
    folder,
    'ps',
    `const start = 'Mon Nov 23 ' + new Date('2026-11-23T12:16:50Z').toTimeString().slice(0, 8) + ' 2026';
    console.log(process.argv.includes('lstart=') ? start : process.getuid() + ' 7 ' + start + ' S etcd');`,
  );
  const startsIn = async (zone: string) => {
    vi.stubEnv('TZ', zone);
    return { entry: (await new PosixProcesses().look([7])).get(7), start: await processStart(7) };
  };
  const before = await startsIn('Asia/Tokyo');
  expect(before.entry?.startedAt).toBe('2026-11-23T12:16:50.000Z');
  expect(await startsIn('America/Lima')).toEqual(before);
});
