import { prefixEnd } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { DeletedKey, HistoryRow } from '@shared/contract/history';
import type { KeyRange } from '@shared/contract/keys';
import type { Recorder } from '../base/etcdctl/recorder';
import { watchCommand } from '../base/etcdctl/watch-command';
import { Failure } from '../base/failure';
import type { Log } from '../base/log';
import type { Connections } from '../connections/connections';
import { ALL_KEYS } from '../etcd/calls/kv';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import type { Values } from '../values/values';
import { DeletedKeys } from './deleted-keys';
import { KeyHistory } from './key-history';
import { LookbackList, type Search } from './lookback';
import { followRevisions, readableIn } from '../etcd/past/span';
import { transactionAt } from './transaction';
import { readVersions } from './versions';

interface Needs {
  readonly connections: Pick<Connections, 'client'>;
  readonly values: Pick<Values, 'previews'>;
  readonly commands: Recorder;
  readonly log: Log;
}

const never = new AbortController().signal;

const folderOf = (prefix: Uint8Array): KeyRange => ({
  key: prefix.length > 0 ? prefix : ALL_KEYS,
  rangeEnd: prefixEnd(prefix),
});

/** Registers the area that reads what keys were before. */
export function historyArea({ connections, values, commands, log }: Needs, os: Implementer['history']) {
  const histories = new ListViews<HistoryRow, LookbackList<HistoryRow>>();
  const deleted = new ListViews<DeletedKey, LookbackList<DeletedKey>>();
  const readerOf = (connection: ConnectionRef, signal = never) => ({
    client: connections.client(presentOf(connection)),
    log,
    signal,
  });

  /** Records a list's first search, which is the one that the user asked for. */
  function recorderOf(connection: ConnectionRef, kind: 'key' | 'prefix', key: Uint8Array) {
    let isRecorded = false;
    return ({ after }: Search) => {
      const command = watchCommand({ kind, key }, String(after + 1n));
      if (!isRecorded) commands.record({ connection, area: 'keys', command }, null);
      isRecorded = true;
    };
  }

  const router = {
    span: os.span.handler(async function* ({ input, signal }) {
      const reader = readerOf(input.connection, signal);
      const { key } = await readableIn(reader, folderOf(new Uint8Array()));
      for await (const { oldest, newest } of followRevisions(reader, key))
        yield { oldest: String(oldest), newest: String(newest) };
    }),
    key: {
      open: os.key.open.handler(({ input: { connection, key, depth }, signal }) => {
        if (key.length === 0) throw new Failure('KEY_EMPTY', {});
        const record = recorderOf(connection, 'key', key);
        const list = new LookbackList(
          readerOf(connection),
          { key, rangeEnd: new Uint8Array() },
          depth,
          (search) => {
            record(search);
            return new KeyHistory(key, search);
          },
        );
        return histories.open(list, signal);
      }),
      rows: os.key.rows.handler(({ input }) => histories.rows(input)),
      lookback: os.key.lookback.handler(({ input, signal }) =>
        serveLive(histories.source(input.view).state, signal),
      ),
    },
    versions: os.versions.handler(({ input: { connection, ...wanted }, signal }) =>
      readVersions(readerOf(connection, signal), wanted, (kvs) => values.previews(connection, kvs, signal)),
    ),
    deleted: {
      open: os.deleted.open.handler(({ input: { connection, prefix, depth }, signal }) => {
        const record = recorderOf(connection, 'prefix', prefix);
        const list = new LookbackList(readerOf(connection), folderOf(prefix), depth, (search) => {
          record(search);
          return new DeletedKeys(search);
        });
        return deleted.open(list, signal);
      }),
      rows: os.deleted.rows.handler(({ input }) => deleted.rows(input)),
      lookback: os.deleted.lookback.handler(({ input, signal }) =>
        serveLive(deleted.source(input.view).state, signal),
      ),
    },
    transaction: os.transaction.handler(({ input, signal }) =>
      transactionAt(readerOf(input.connection, signal), BigInt(input.revision)),
    ),
  };
  return { router } satisfies Area<unknown>;
}
