import { readdirSync, readFileSync } from 'node:fs';

/** In the `flags` of a descriptor; see open(2). */
const O_CLOEXEC = 0o2000000;

/**
 * `stdio` for a child that may outlive the app: `output` is its stdout and stderr, and replaces every other descriptor that it would
 * inherit. Chromium and node-pty open theirs without close-on-exec, and Node cannot set that flag later.
 */
export function stdioApart(output: number): ('ignore' | number)[] {
  const covered = new Set([1, 2, ...inheritable().filter((descriptor) => descriptor > 2)]);
  return Array.from({ length: Math.max(...covered) + 1 }, (_, at) => (covered.has(at) ? output : 'ignore'));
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
