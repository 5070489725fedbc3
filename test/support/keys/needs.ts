import type { ContentsNeeds } from '../../../src-main/keys/contents-router';
import { Values } from '../../../src-main/values/values';

/** What the router of keys needs, for plain connections. Values are decoded without a thread. */
export function contentsNeeds(client: ContentsNeeds['connections']['client'], jobs: ContentsNeeds['jobs']) {
  return {
    connections: {
      client,
      access: (ref) => Promise.resolve({ endpoints: client(ref).endpoints, tls: null, user: null }),
    },
    jobs,
    values: new Values({ threads: null, messageOf: () => null }),
  } satisfies ContentsNeeds;
}
