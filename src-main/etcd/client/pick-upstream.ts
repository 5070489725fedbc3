import { Failure, isFailure, partsOf } from '../../base/failure';
import type { Upstream } from './upstream';

/**
 * As `firstWithLeader`, but `avoid` is asked only when the others fail. A member that is not `isWhole` may name a leader
 * that its writes never reach, so it is asked only when no other member answers at all.
 */
export async function bestWithLeader(
  upstreams: readonly Upstream[],
  avoid: Upstream | undefined,
  isWhole: (upstream: Upstream) => boolean,
): Promise<Upstream> {
  const whole = upstreams.filter(isWhole);
  const others = whole.filter((upstream) => upstream !== avoid);
  try {
    return await firstWithLeader(others).catch((error: unknown) => {
      // The others have failed, but the endpoint to avoid may still work.
      if (others.length === whole.length) throw error;
      return firstWithLeader(whole);
    });
  } catch (error) {
    if (whole.length === upstreams.length || (isFailure(error) && error.code === 'NO_LEADER')) throw error;
    return firstWithLeader(upstreams);
  }
}

/**
 * The first endpoint to answer that it knows a leader. Asks all at once, so that a hung one costs nothing; the findings
 * update their health. One whose calls timed out has a handicap. A learner serves almost no calls and keeps naming a
 * leader that is long gone, so it counts only when no voter answers. Fails when all have failed: with NO_LEADER when at
 * least one answers, else with the failure of the only endpoint, the failure they all agree on, or NO_ENDPOINT.
 */
function firstWithLeader(upstreams: readonly Upstream[]): Promise<Upstream> {
  return new Promise((resolve, reject) => {
    const failures = new Map<Upstream, Failure>();
    const learners: Upstream[] = [];
    const judge = () => {
      if (failures.size + learners.length < upstreams.length) return;
      const [learner] = learners;
      const failure = together([...failures]);
      if (learner && failure.code !== 'NO_LEADER') resolve(learner);
      else reject(failure);
    };
    const fail = (upstream: Upstream, failure: Failure) => {
      failures.set(upstream, failure);
      judge();
    };
    const win = (upstream: Upstream) => {
      const hasBetter = upstreams.some(
        ({ handicapMs, health }) => handicapMs === 0 && health.state !== 'fails',
      );
      if (upstream.handicapMs > 0 && hasBetter) setTimeout(resolve, upstream.handicapMs, upstream);
      else resolve(upstream);
    };
    for (const upstream of upstreams) {
      upstream.probe().then(
        (hasLeader) => {
          if (!hasLeader) fail(upstream, new Failure('NO_LEADER', { endpoint: upstream.endpoint }));
          else if (!upstream.isLearner) win(upstream);
          else {
            learners.push(upstream);
            judge();
          }
        },
        (error: unknown) => {
          if (isFailure(error)) fail(upstream, error);
          else reject(error instanceof Error ? error : new Error(String(error)));
        },
      );
    }
    if (upstreams.length === 0) reject(new Failure('NO_ENDPOINT', { endpoints: [], because: [] }));
  });
}

function together(failed: readonly (readonly [Upstream, Failure])[]): Failure {
  const failures = failed.map(([, failure]) => failure);
  const leaderless = failures.find(({ code }) => code === 'NO_LEADER');
  if (leaderless) return leaderless;
  const [first] = failures;
  const agreed = first && failures.every(({ code }) => code === first.code);
  if (agreed && (failures.length === 1 || first.code !== 'ENDPOINT_UNREACHABLE')) return first;
  return new Failure('NO_ENDPOINT', {
    endpoints: failed.map(([upstream]) => upstream.endpoint),
    because: failures.flatMap(partsOf),
  });
}
