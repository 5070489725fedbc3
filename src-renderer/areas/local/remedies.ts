import type { FailureValue } from '@shared/contract/base/failures';
import { isAlive } from '@shared/local/running';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { provideRemedies } from '../../ui/remedy';
import { useClusterActions } from './cluster-actions';
import { signInRemedy } from './security/sign-in-remedy';
import { useClusters } from './state/clusters';

/** The endpoints that a failure blames for an outage; none for other failures. */
function endpointsOf({ code, data }: FailureValue): readonly string[] {
  if (code === 'NO_ENDPOINT') return data.endpoints;
  return code === 'NO_LEADER' || code === 'LEARNER' || code === 'DEADLINE_EXCEEDED' ? [data.endpoint] : [];
}

/** Offers to sign in to the current local cluster, or to start or resume its nodes, wherever that is what a failure needs. */
export function provideLocalRemedies(): void {
  const clusters = useClusters();
  const actions = useClusterActions();
  provideRemedies((failure) => {
    const cluster = clusters.current;
    return (
      cluster &&
      signInRemedy(cluster, failure, () => (clusters.asking = { about: 'signIn', cluster: cluster.id }))
    );
  });
  provideRemedies((failure) => {
    const [cluster, endpoints] = [clusters.current, endpointsOf(failure)];
    if (cluster?.busy !== null || !cluster.nodes.some(({ clientUrl }) => endpoints.includes(clientUrl)))
      return null;
    if (failure.code === 'NO_LEADER' || failure.code === 'LEARNER') {
      const [first] = actions.menu(cluster, ['startRest', 'resumeAll']);
      return first?.kind === 'item' ? first : null;
    }
    const living = cluster.nodes.filter(isAlive);
    const [resume] = actions.menu(cluster, ['resumeAll']);
    if (resume?.kind !== 'item' || living.some(({ state }) => state.kind !== 'paused')) return null;
    const nodes = formatList(living.map(({ name }) => name));
    const what = t('local.allPaused.what', { nodes }, living.length);
    return { ...resume, cause: { what, next: t('local.allPaused.next') } };
  });
}
