import { emptyQuery, type SearchQuery } from '@shared/contract/search';
import type { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog as log } from '../../../src-main/base/log';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { Jobs } from '../../../src-main/jobs/jobs';
import { Keyspace } from '../../../src-main/keys/keyspace';
import type { Search } from '../../../src-main/keys/search/search';
import { Searches } from '../../../src-main/keys/search/searches';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { Values } from '../../../src-main/values/values';
import { launcher } from '../launcher';

/** The engine's search on one cluster. */
export function openSearches(client: EtcdClient, parts: DisposableStore) {
  const keyspace = parts.add(new Keyspace(etcdSource(client, log), log));
  const values = parts.add(new Values({ launcher, messageOf: () => null }));
  const jobs = parts.add(new Jobs({ log }));
  const keys = { use: () => ({ value: keyspace, dispose: () => undefined }) };
  const connections = { client: () => client };
  const searches = parts.add(new Searches({ keys, connections, values, jobs, host: { launcher }, log }));

  function start(query: Partial<SearchQuery>): Search {
    const search = searches.find(
      searches.start({ kind: 'local', cluster: 'test' }, { ...emptyQuery, ...query }),
    );
    if (!search) throw new Error('the search is not kept');
    return search;
  }
  return { keyspace, values, jobs, start };
}

/** The state and the hits of a search, as soon as it has ended or has `enough` hits. */
export async function outcomeOf(search: Search, enough = Infinity) {
  const { state } = search;
  await new Promise<void>((resolve) => {
    const look = () => {
      if (state.value.hits >= enough || !['listing', 'searching'].includes(state.value.phase)) resolve();
    };
    state.onChange(look);
    look();
  });
  const rows = search.list().rows(0, enough);
  return { ...state.value, rows, keys: rows.map(({ key }) => Buffer.from(key).toString()) };
}
