import { unwatchFile, watchFile } from 'node:fs';
import { isFailure } from '../../base/failure';
import { type Disposable, toDisposable } from '../../base/lifecycle';
import { openSecurity, type TlsSettings } from './security';

/**
 * Calls `listener` when the client certificate's files name another user than `user`. An open connection stays the user that it was
 * dialled as, so without new ones each endpoint could see a different user. Costs a `stat` of two files every second.
 */
export function onRenewedUser(tls: TlsSettings, user: string | null, listener: () => void): Disposable {
  const files = [tls.certificate, tls.key].filter((file) => file !== null);
  const check = () => {
    try {
      if (openSecurity(tls).certificateUser !== user) listener();
    } catch (error) {
      // A renewal writes one file after the other.
      if (!isFailure(error)) throw error;
    }
  };
  for (const file of files) watchFile(file, { interval: 1000, persistent: false }, check);
  return toDisposable(() => files.forEach((file) => unwatchFile(file, check)));
}
