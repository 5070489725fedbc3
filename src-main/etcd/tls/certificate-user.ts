import type { FailureValue } from '@shared/contract/base/failures';
import { Failure } from '../../base/failure';

/**
 * Names the user of our certificate in a refusal, or says that there is no such user. `lookUp` asks etcd for that user, which
 * any user may do for themselves, and returns its failure.
 */
export async function withCertificateUser(
  failure: Failure,
  { endpoint, user }: { readonly endpoint: string; readonly user: string },
  lookUp: () => Promise<Failure | null>,
): Promise<Failure> {
  const { value } = failure;
  if (!isAboutUser(value)) return failure;
  const refusal = await lookUp();
  if (refusal && saysNoSuchUser(refusal))
    return new Failure('CERTIFICATE_USER_UNKNOWN', { endpoint, user }, { cause: failure });
  if (value.code !== 'PERMISSION_DENIED') return failure;
  return new Failure('PERMISSION_DENIED', { ...value.data, user }, { cause: failure.cause });
}

/**
 * Whether the user of a certificate is worth looking up. Not for Status, which is asked every second, and which many
 * users may not see; and not for the calls that ask for users and roles.
 */
function isAboutUser(failure: FailureValue): boolean {
  if (failure.code === 'AUTH_REQUIRED') return true;
  return (
    failure.code === 'PERMISSION_DENIED' &&
    !['Status', 'UserGet', 'UserList', 'RoleGet'].includes(failure.data.action)
  );
}

/** Whether etcd answered that a user does not exist. */
export function saysNoSuchUser({ value }: Failure): boolean {
  return value.code === 'ETCD_ERROR' && value.data.message === 'user name not found';
}
