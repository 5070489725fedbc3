import type { IOType, StdioOptions } from 'node:child_process';
import { openSync, readdirSync, readFileSync } from 'node:fs';
import { devNull } from 'node:os';

/** In the `flags` of a descriptor; see open(2). */
const O_CLOEXEC = 0o2000000;

/** Opened when it is first needed, and then kept. */
let nullDevice: number | undefined;

/**
 * `stdio` for a child, extended so that the null device replaces every other descriptor that it would inherit. Chromium and node-pty
 * open theirs without close-on-exec, and Node cannot set that flag later. A child that held one could type into a terminal, and
 * would keep shells and Electron's processes alive after a crash.
 */
export function isolatedStdio(...own: (IOType | 'ipc' | number)[]): StdioOptions {
  const stdio = [...own];
  for (const descriptor of inheritable().filter((each) => each >= own.length)) {
    while (stdio.length < descriptor) stdio.push('ignore');
    stdio[descriptor] = nullDevice ??= openSync(devNull, 'r+');
  }
  return stdio;
}

/** Only Linux has this list. On macOS, libuv closes all other descriptors by itself. */
function inheritable(): number[] {
  try {
    return readdirSync('/proc/self/fdinfo').map(Number).filter(isInheritable);
  } catch {
    return [];
  }
}

function isInheritable(descriptor: number): boolean {
  try {
    const [, flags = ''] =
      /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'latin1')) ?? [];
    return (parseInt(flags, 8) & O_CLOEXEC) === 0;
  } catch {
    // It was closed meanwhile.
    return false;
  }
}
