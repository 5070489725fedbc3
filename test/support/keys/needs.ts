import { devNull } from 'node:os';
import { silentLog } from '../../../src-main/base/log';
import type { ContentsNeeds } from '../../../src-main/keys/contents';
import type { SearchNeeds } from '../../../src-main/keys/area';
import { Values } from '../../../src-main/values/values';

/** What the router of keys needs, for plain connections. Values are decoded without a thread, and no bookmark can be saved. */
export function contentsNeeds(client: ContentsNeeds['connections']['client'], jobs: SearchNeeds['jobs']) {
  return {
    connections: {
      client,
      has: () => true,
      access: (ref) => Promise.resolve({ endpoints: client(ref).endpoints, tls: null, user: null }),
    },
    jobs,
    values: new Values({ threads: null, messageOf: () => null }),
    host: { threads: null },
    dataFolder: devNull,
    log: silentLog,
  } satisfies ContentsNeeds & SearchNeeds;
}
