import { join } from 'node:path';
import { prefixEnd, toText } from '@shared/bytes';
import type { Measure, UsageRow } from '@shared/contract/usage';
import { silentLog } from '../../src-main/base/log';
import { compact, deleteRange, put, range } from '../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../src-main/etcd/client/client';
import type { Credentials } from '../../src-main/etcd/client/credentials';
import { Jobs } from '../../src-main/jobs/jobs';
import { Sources } from '../../src-main/sources/sources';
import { Usages } from '../../src-main/usage/usages';
import type { TestCluster } from './etcd/etcd';
import { forTest, kept } from './for-test';

export const connection = { kind: 'remote', id: 'plain' } as const;

const bytes = (text: string) => Buffer.from(text);
export const namesOf = (rows: readonly UsageRow[]) => rows.map(({ path }) => toText(path));

/** The service `usage` for one cluster, and short ways to write to that, until the test ends. */
export async function serveUsage(
  { endpoints, data }: Pick<TestCluster, 'endpoints' | 'data'>,
  credentials?: Credentials,
) {
  const client = kept(new EtcdClient({ endpoints, log: silentLog, ...(credentials && { credentials }) }));
  const connections = { client: () => client };
  const sources = await forTest(Sources.open(join(data, 'transfer'), connections));
  const jobs = kept(new Jobs({ log: silentLog }));
  const usage = kept(new Usages({ connections, sources, jobs, log: silentLog }));
  return {
    client,
    jobs,
    usage,
    async scan({ depth = 0, delimiter = '/' } = {}) {
      const status = await usage.start({ connection, delimiters: [bytes(delimiter)], depth }).ended;
      const scan = usage.latest(connection).value;
      if (status.state !== 'done' || !scan) throw new Error(JSON.stringify(status));
      return scan;
    },
    folder: (path = '', by: Measure = 'bytes') => usage.folder(connection, bytes(path), by),
    /** Puts a value of that size, `times` times. */
    async write(key: string, size: number, times = 1) {
      for (let done = 0; done < times; done++)
        await put(client, { key: bytes(key), value: Buffer.alloc(size, 'x') });
    },
    remove: (prefix: string) =>
      deleteRange(client, { key: bytes(prefix), rangeEnd: prefixEnd(bytes(prefix)) }),
    async compactAll() {
      const { header } = await range(client, { key: bytes('any') });
      await compact(client, { revision: header?.revision ?? 0n, physical: true });
    },
  };
}
