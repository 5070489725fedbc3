import { devNull } from 'node:os';
import { silentLog } from '../../../src-main/base/log';
import type { ContentsNeeds } from '../../../src-main/keys/contents';
import type { SearchNeeds } from '../../../src-main/keys/area';
import { Values } from '../../../src-main/values/values';
import { launcher } from '../launcher';

/** Shared by all tests of a process. Its helpers end with that process. */
const values = new Values({ launcher, messageOf: () => null });

/** What the router of keys needs, for plain connections. No bookmark can be saved. */
export function contentsNeeds(client: ContentsNeeds['connections']['client'], jobs: SearchNeeds['jobs']) {
  return {
    connections: {
      client,
      has: () => true,
      spec: (ref) => Promise.resolve({ endpoints: client(ref).endpoints, tls: null, user: null }),
    },
    jobs,
    values,
    host: { launcher },
    dataFolder: devNull,
    log: silentLog,
  } satisfies ContentsNeeds & SearchNeeds;
}
