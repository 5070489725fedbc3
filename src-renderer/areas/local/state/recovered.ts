import { failureOf } from '../../../rpc/failure';

/** Whether a recovery or a restore took place despite its error. A second try would not help, and could drop later writes. */
export function isRecovered(error: unknown): boolean {
  const code = failureOf(error)?.code;
  return code === 'RECOVERED_ALONE' || code === 'RECOVERED_IN_PART' || code === 'RECOVERY_STOPPED';
}
