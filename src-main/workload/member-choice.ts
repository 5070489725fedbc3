import type { EndpointHealth } from '../etcd/client/upstream';

/**
 * The endpoint that a client uses now: its own one as long as that answers, else the next one that does, as etcd's own
 * clients choose. One that only lets calls wait is better than one that cannot be reached.
 */
export function memberFor(client: number, health: readonly EndpointHealth[]): string {
  const own = client % Math.max(1, health.length);
  const inTurn = [...health.slice(own), ...health.slice(0, own)];
  const [first, ...others] = inTurn;
  if (!first) return '';
  return others.reduce((best, each) => (troubleOf(each) < troubleOf(best) ? each : best), first).endpoint;
}

function troubleOf({ state, failure }: EndpointHealth): number {
  if (state !== 'fails') return state === 'answers' ? 0 : 1;
  return failure?.code === 'DEADLINE_EXCEEDED' ? 2 : 3;
}
