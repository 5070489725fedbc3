import { isFailure } from '../../base/failure';
import { isAuthOff } from '../auth/sign-ins';
import { isRefusal } from '../calls/grants';
import { authState } from '../calls/users';
import type { EtcdClient } from '../client/client';
import { Auth } from '../gen/auth_pb';

export interface AuthStatus {
  readonly enabled: boolean;
  /** Grows by one with each change of users and roles; null where etcd does not tell it. */
  readonly revision: bigint | null;
}

/** Whether authentication is on, for every etcd and every user. Costs one entry in the Raft log. */
export async function authStatusOf(client: EtcdClient, signal?: AbortSignal): Promise<AuthStatus> {
  try {
    return await authState(client, signal && { signal });
  } catch (error) {
    // Some versions tell only root.
    if (isRefusal(error)) return { enabled: true, revision: null };
    if (!isFailure(error) || error.code !== 'TOO_OLD_FOR') throw error;
    return { enabled: await refusesStrangers(client, signal), revision: null };
  }
}

/**
 * etcd 3.4 has no AuthStatus, so this makes a call without a user. A client certificate names a user in every call. There it signs
 * in without a name instead, which leaves a warning in the member's log.
 */
function refusesStrangers(client: EtcdClient, cancel?: AbortSignal): Promise<boolean> {
  return client.readAtOne(
    Auth.method.authStatus.name,
    async ({ channel }, signal) => {
      const options = { anonymous: true, needsLeader: true, signal };
      try {
        if (client.certificateUser === null) await channel.unary(Auth.method.userList, {}, options);
        else await channel.unary(Auth.method.authenticate, {}, options);
        return false;
      } catch (error) {
        if (!isFailure(error)) throw error;
        if (isAuthOff(error)) return false;
        if (error.code === 'AUTH_REQUIRED' || error.code === 'AUTH_FAILED') return true;
        throw error;
      }
    },
    cancel,
  );
}
