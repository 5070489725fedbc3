import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { psEnvironment } from './ps';

const run = promisify(execFile);

/**
 * When the process `pid` started, as text that no other process with that pid ever has; null when no such process
 * runs (a zombie does not count). Tells a process from a later one with the same pid. Costs a file read on Linux
 * and a short-lived process elsewhere (about 10 ms on macOS, half a second on Windows).
 */
export async function processStart(pid: number): Promise<string | null> {
  try {
    if (process.platform === 'linux') return await linuxStart(pid);
    const [command, args] =
      process.platform === 'win32'
        ? ['powershell', ['-NoProfile', '-Command', `(Get-Process -Id ${pid}).StartTime.ToFileTimeUtc()`]]
        : ['ps', ['-o', 'lstart=', '-p', String(pid)]];
    const { stdout } = await run(command, args, { windowsHide: true, env: psEnvironment() });
    return stdout.trim() || null;
  } catch {
    return null;
  }
}

/** Clock ticks since a boot, with the boot's ID; see proc(5), fields 3 and 22 of `stat`. */
async function linuxStart(pid: number): Promise<string | null> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
  // The command, in parentheses, may contain anything; fields 3 and on follow it.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, ticks] = [fields[0], fields[19]];
  if (state === undefined || ticks === undefined || state === 'Z' || state === 'X') return null;
  const boot = await readFile('/proc/sys/kernel/random/boot_id', 'utf8');
  return `${boot.trim()}/${ticks}`;
}
