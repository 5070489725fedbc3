import type { FailureData, FailureValue } from '@shared/contract/base/failures';

export type UnknownHostKey = FailureData<'SSH_HOST_KEY_UNKNOWN'>;

/** A failure, and those that it is made of. */
export function causesOf(failure: FailureValue): readonly FailureValue[] {
  return 'because' in failure.data ? [failure, ...failure.data.because] : [failure];
}

/** The first host key that one of the failures asks about; null when none does. */
export function unknownKeyIn(failures: readonly FailureValue[]): UnknownHostKey | null {
  return failures.flatMap(causesOf).find((each) => each.code === 'SSH_HOST_KEY_UNKNOWN')?.data ?? null;
}

/** The kind of secret that is missing or wrong, other than the etcd password; null when no secret fixes the failure. */
export function secretWanted({ code, data }: FailureValue): 'password' | 'passphrase' | null {
  if (code === 'ROUTE_PASSWORD_MISSING' || code === 'ROUTE_PASSWORD_REFUSED') return 'password';
  if (code === 'SSH_KEY_LOCKED') return 'passphrase';
  if (code === 'PRESET_FAILED') return data.reason.kind.startsWith('password-') ? 'password' : null;
  if (code !== 'CERTIFICATE_UNREADABLE') return null;
  return ['encrypted', 'wrong-passphrase'].includes(data.reason.kind) ? 'passphrase' : null;
}
