import { isProxy, memberList } from '../calls/cluster';
import { asFailure } from '../failures';
import type { Upstream } from '../client/upstream';
import { endpointAnswered } from '../retry-verdict';

/** A member sends its list within this time, or longer on a slow link. Milliseconds. */
const LIST_MS = 3000;

const known = new WeakMap<Upstream, Promise<boolean>>();

/** Whether an endpoint is etcd's gRPC proxy. Costs one MemberList for each connection; fails when that gets no answer. */
export function leadsToProxy(upstream: Upstream): Promise<boolean> {
  const answer = known.get(upstream) ?? ask(upstream);
  known.set(upstream, answer);
  return answer;
}

async function ask(upstream: Upstream): Promise<boolean> {
  const forget = () => {
    known.delete(upstream);
    void losses.dispose();
  };
  const losses = upstream.channel.onLost(forget);
  const deadlineMs = Math.max(upstream.gapMs, upstream.timeouts.answerMs(LIST_MS));
  try {
    return (await memberList(upstream.channel, { anonymous: true, extendsDeadline: true, deadlineMs })).some(
      isProxy,
    );
  } catch (error) {
    // The proxy answers this call itself, and refuses nobody.
    if (endpointAnswered(asFailure(error))) return false;
    forget();
    throw error;
  }
}
