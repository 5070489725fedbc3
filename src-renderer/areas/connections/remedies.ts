import type { FailureValue } from '@shared/contract/base/failures';
import { needsSignIn } from '@shared/contract/base/refusals';
import type { RemoteConnection } from '@shared/contract/connections';
import { useConnection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { t } from '../../i18n/text';
import { openClusterTab } from '../../navigation/cluster-tab';
import { shownArea } from '../../navigation/shown-area';
import { provideRemedies } from '../../ui/remedy';

/** A copy to another connection can fail because of that connection's user. */
function refusesUserOf({ endpoints, user }: RemoteConnection, { code, data }: FailureValue): boolean {
  if (code === 'PASSWORD_MISSING') return data.user === user;
  return needsSignIn(code) && 'endpoint' in data && endpoints.some((each) => each === data.endpoint);
}

/** Gives the failures of the current connection their buttons. */
export function provideConnectionRemedies(): void {
  const remotes = useRemotes();
  const current = useConnection();
  provideRemedies((failure) => {
    const { remote } = current;
    if (remote && !remotes.asking && refusesUserOf(remote, failure))
      return {
        label: t('connections.remote.signIn'),
        run: () => (remotes.asking = { about: 'signIn', id: remote.id }),
      };
    if (remote && failure.code === 'DIFFERENT_CLUSTERS' && shownArea.value !== 'members')
      return { label: t('connections.remote.clusters.show'), run: () => openClusterTab('overview') };
    return null;
  });
}
