import { release } from 'node:os';
import type { TerminalInfo } from '@shared/contract/terminal';

/** What a window must know of a terminal on Windows, whose release is given like `10.0.22631`. Empty on other systems. */
export function conPty(platform = process.platform, system = release()): Pick<TerminalInfo, 'windowsBuild'> {
  return platform === 'win32' ? { windowsBuild: Number(system.split('.')[2]) } : {};
}
