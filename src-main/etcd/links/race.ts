import { Failure, isFailure, partsOf } from '../../base/failure';
import type { EndpointLink } from './endpoint-link';

/**
 * As `firstWithLeader`, but `avoid` is asked only when the others fail. A member that is not `isWhole` may name a leader
 * that its writes never reach, so it is asked only when no other member answers at all.
 */
export async function bestWithLeader(
  links: readonly EndpointLink[],
  avoid: EndpointLink | undefined,
  isWhole: (link: EndpointLink) => boolean,
): Promise<EndpointLink> {
  const whole = links.filter(isWhole);
  const others = whole.filter((link) => link !== avoid);
  try {
    return await firstWithLeader(others).catch((error: unknown) => {
      // What is true of all others is not yet true of the one to be avoided.
      if (others.length === whole.length) throw error;
      return firstWithLeader(whole);
    });
  } catch (error) {
    if (whole.length === links.length || (isFailure(error) && error.code === 'NO_LEADER')) throw error;
    return firstWithLeader(links);
  }
}

/**
 * The first endpoint to answer that it knows a leader. Asks all at once, so that a hung one costs nothing; the
 * findings update their health. One whose calls timed out has a handicap. A learner serves next to nothing and names its leader even when that is long gone, so it
 * counts only when no voter answers. Fails when all have failed: with NO_LEADER when at least one answers, else with
 * the failure of the only endpoint, the failure they all agree on, or NO_ENDPOINT.
 */
function firstWithLeader(links: readonly EndpointLink[]): Promise<EndpointLink> {
  return new Promise((resolve, reject) => {
    const failures = new Map<EndpointLink, Failure>();
    const learners: EndpointLink[] = [];
    const judge = () => {
      if (failures.size + learners.length < links.length) return;
      const [learner] = learners;
      const failure = together([...failures]);
      if (learner && failure.code !== 'NO_LEADER') resolve(learner);
      else reject(failure);
    };
    const fail = (link: EndpointLink, failure: Failure) => {
      failures.set(link, failure);
      judge();
    };
    const win = (link: EndpointLink) => {
      const hasBetter = links.some(({ handicapMs, health }) => handicapMs === 0 && health.state !== 'fails');
      if (link.handicapMs > 0 && hasBetter) setTimeout(resolve, link.handicapMs, link);
      else resolve(link);
    };
    for (const link of links) {
      link.probe().then(
        (hasLeader) => {
          if (!hasLeader) fail(link, new Failure('NO_LEADER', { endpoint: link.endpoint }));
          else if (!link.isLearner) win(link);
          else {
            learners.push(link);
            judge();
          }
        },
        (error: unknown) => {
          if (isFailure(error)) fail(link, error);
          else reject(error instanceof Error ? error : new Error(String(error)));
        },
      );
    }
    if (links.length === 0) reject(new Failure('NO_ENDPOINT', { endpoints: [], because: [] }));
  });
}

function together(failed: readonly (readonly [EndpointLink, Failure])[]): Failure {
  const failures = failed.map(([, failure]) => failure);
  const leaderless = failures.find(({ code }) => code === 'NO_LEADER');
  if (leaderless) return leaderless;
  const [first] = failures;
  const agreed = first && failures.every(({ code }) => code === first.code);
  if (agreed && (failures.length === 1 || first.code !== 'ENDPOINT_UNREACHABLE')) return first;
  return new Failure('NO_ENDPOINT', {
    endpoints: failed.map(([link]) => link.endpoint),
    because: failures.flatMap(partsOf),
  });
}
