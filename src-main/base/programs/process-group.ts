/**
 * Signals the process group that `leader` leads, and returns whether the signal was sent. It is not when the group is gone or belongs
 * to another user, nor on Windows, which has no groups.
 */
export function signalGroup(leader: number, signal: NodeJS.Signals): boolean {
  try {
    return process.platform !== 'win32' && process.kill(-leader, signal);
  } catch {
    return false;
  }
}
