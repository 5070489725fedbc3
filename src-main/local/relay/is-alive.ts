import { readFileSync } from 'node:fs';
import { systemErrorCode } from '../../base/failure';
import { parseStat } from '../process/processes-linux';

/** Whether a process of this user lives, paused or not. Starts no program, so it can be asked several times a second. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    // In a container, often nobody collects a process that has outlived its parent.
    return (
      process.platform !== 'linux' || parseStat(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.state !== 'ended'
    );
  } catch (error) {
    // A lack of descriptors says nothing about the process.
    return !['ESRCH', 'ENOENT', 'EPERM'].includes(systemErrorCode(error) ?? '');
  }
}
