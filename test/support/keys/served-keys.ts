import { setMaxListeners } from 'node:events';
import { createRouterClient } from '@orpc/server';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { SortColumn } from '@shared/contract/contents';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { Jobs } from '../../../src-main/jobs/jobs';
import { keysArea } from '../../../src-main/keys/area';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { contentsNeeds } from './needs';
import { openChanges } from './opened-changes';

export const connection = { kind: 'remote', id: 'plain' } as const;
export const readOnly = { kind: 'remote', id: 'read-only' } as const;

/** The area of keys without a transport. Both connections lead to the same endpoints. */
export function serveKeys(endpoints: readonly string[], log = silentLog) {
  const client = new EtcdClient({ endpoints, log });
  const reader = new EtcdClient({
    endpoints,
    log,
    credentials: openCredentials({ user: null, tls: null, access: 'read-only' }),
  });
  const clientOf = (ref: ConnectionRef) =>
    ref.kind === 'remote' && ref.id === readOnly.id ? reader : client;
  const jobs = new Jobs({ log });
  const changes = openChanges(clientOf, jobs);
  const area = keysArea(
    { ...contentsNeeds(clientOf, jobs), changes: changes.writer, commands: new CommandLog(), log },
    implementer(log).keys,
  );
  const keys = createRouterClient(area.router, callContext());
  const abort = new AbortController();
  const { signal } = abort;
  setMaxListeners(100, signal);

  return {
    keys,
    client,
    jobs,
    changes,
    /** Opens a tree, and returns its name when it has all keys. */
    async openTree(filter = '') {
      const tree = crypto.randomUUID();
      const query = {
        connection,
        tree,
        delimiters: [Buffer.from('/')],
        filter: Buffer.from(filter),
        expanded: [],
      };
      await keys.tree.open(query, { signal });
      for await (const { phase } of await keys.status({ connection }, { signal }))
        if (phase.kind === 'live') break;
      for await (const { searched, of } of await keys.tree.summary({ tree }, { signal }))
        if (searched === of) break;
      return tree;
    },
    /** Waits until a folder is sorted. The result reads the labels of its rows as they are then. */
    async sort(tree: string, path: string, by: SortColumn) {
      const first = await (
        await keys.sorted.open({ connection, tree, path: Buffer.from(path), by }, { signal })
      ).next();
      const view = first.done ? '' : first.value.view;
      for await (const { isSorted } of await keys.sorted.sorting({ view }, { signal })) if (isSorted) break;
      return async (from = 0, to = from + 500) =>
        (await keys.sorted.rows({ view, from, to })).rows.map(({ label }) => Buffer.from(label).toString());
    },
    async dispose() {
      abort.abort();
      await jobs.dispose();
      await area.dispose();
      await changes.dispose();
      client.dispose();
      reader.dispose();
    },
  };
}
