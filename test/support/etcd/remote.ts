import { tmpdir } from 'node:os';
import { silentLog } from '../../../src-main/base/log';
import { Link } from '../../../src-main/connections/link';
import type { ConnectionRecord } from '../../../src-main/connections/stored/records';
import { Remote } from '../../../src-main/connections/remote';
import { systemTls } from '../../../src-main/etcd/tls/security';

/** A connection to these endpoints, by default without a user or certificates. */
export function remoteOf(endpoints: readonly string[], more: Partial<ConnectionRecord> = {}): Remote {
  return new Remote(
    {
      id: 'r1',
      name: 'remote',
      colour: 'teal',
      endpoints: [...endpoints],
      user: null,
      password: null,
      roundTripMs: 0,
      tls: systemTls,
      access: 'read-write',
      namespace: '',
      route: { kind: 'direct' },
      secrets: {},
      ...more,
    },
    {
      password: () => Promise.resolve(''),
      link: (record) => new Link(record, () => Promise.resolve({}), { dataFolder: tmpdir(), log: silentLog }),
      isReadOnly: ({ access }) => access === 'read-only',
      intervalMs: () => 1000,
      log: silentLog,
    },
  );
}
