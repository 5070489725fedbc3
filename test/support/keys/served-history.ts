import { setMaxListeners } from 'node:events';
import { createRouterClient } from '@orpc/server';
import type { HistoryRow, Lookback } from '@shared/contract/history';
import { onTestFinished } from 'vitest';
import type { RecordedAction } from '../../../src-main/base/etcdctl/recorder';
import { silentLog } from '../../../src-main/base/log';
import { UserTokens } from '../../../src-main/etcd/auth/token';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { plainSecurity } from '../../../src-main/etcd/tls/security';
import { historyArea } from '../../../src-main/history/area';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { Values } from '../../../src-main/values/values';
import { kept } from '../for-test';
import { launcher } from '../launcher';

export const connection = { kind: 'remote', id: 'plain' } as const;

async function first<T>(stream: AsyncIterable<T>, holds: (item: T) => boolean = () => true): Promise<T> {
  // Leaving a loop would close the stream, and with it the list.
  for (const items = stream[Symbol.asyncIterator](); ;) {
    const next = await items.next();
    if (next.done) throw new Error('The stream has ended');
    if (holds(next.value)) return next.value;
  }
}

function rowText(row: HistoryRow): string {
  if (row.kind === 'version') return `v${row.version}`;
  return row.kind === 'deleted' ? `deleted ${row.revision}` : `${row.why} ${row.revision}`;
}

/** The area of history without a transport, until the test ends. */
export function serveHistory(endpoints: readonly string[], user?: readonly [name: string, password: string]) {
  const credentials = user && { security: plainSecurity, tokens: new UserTokens(...user) };
  const client = kept(new EtcdClient({ endpoints, log: silentLog, ...(credentials && { credentials }) }));
  const recorded: RecordedAction[] = [];
  const needs = {
    connections: { client: () => client },
    values: kept(new Values({ launcher, messageOf: () => null })),
    commands: { record: (action: RecordedAction) => recorded.push(action) },
    log: silentLog,
  };
  const history = createRouterClient(
    historyArea(needs, implementer(silentLog).history).router,
    callContext(),
  );
  const abort = new AbortController();
  const { signal } = abort;
  setMaxListeners(100, signal);
  onTestFinished(() => abort.abort());
  const hasEnded = ({ reached }: Lookback) => reached === null;

  return {
    client,
    history,
    recorded,
    signal,
    /** Opens the history of a key, and waits for its search. */
    async ofKey(key: string, depth = 0) {
      const { view } = await first(
        await history.key.open({ connection, key: Buffer.from(key), depth }, { signal }),
      );
      const state = await first(await history.key.lookback({ view }, { signal }), hasEnded);
      const rows = async (from = 0, to = from + 500) => (await history.key.rows({ view, from, to })).rows;
      return { state, rows, texts: async (from = 0) => (await rows(from)).map(rowText) };
    },
    /** The deleted keys of a folder, each with the revision of its deletion. */
    async deletedIn(prefix: string, depth = 0) {
      const query = { connection, prefix: Buffer.from(prefix), depth };
      const { view } = await first(await history.deleted.open(query, { signal }));
      const state = await first(await history.deleted.lookback({ view }, { signal }), hasEnded);
      const { rows } = await history.deleted.rows({ view, from: 0, to: 500 });
      return { state, keys: rows.map(({ key, revision }) => `${Buffer.from(key).toString()} ${revision}`) };
    },
  };
}
