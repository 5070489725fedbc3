import { isProxy, memberList } from '../calls/cluster';
import { asFailure } from '../failures';
import type { EndpointLink } from '../links/endpoint-link';
import { showsLife } from '../verdict';

/** A member sends its list within this time, or longer on a slow link. Milliseconds. */
const LIST_MS = 3000;

const known = new WeakMap<EndpointLink, Promise<boolean>>();

/** Whether an endpoint is etcd's gRPC proxy. Costs one MemberList for each connection; fails when that gets no answer. */
export function leadsToProxy(link: EndpointLink): Promise<boolean> {
  const answer = known.get(link) ?? ask(link);
  known.set(link, answer);
  return answer;
}

async function ask(link: EndpointLink): Promise<boolean> {
  const forget = () => {
    known.delete(link);
    void losses.dispose();
  };
  const losses = link.channel.onLost(forget);
  const deadlineMs = Math.max(link.gapMs, link.patience.answerMs(LIST_MS));
  try {
    return (await memberList(link.channel, { anonymous: true, stretches: true, deadlineMs })).some(isProxy);
  } catch (error) {
    // The proxy answers this call itself, and refuses nobody.
    if (showsLife(asFailure(error))) return false;
    forget();
    throw error;
  }
}
