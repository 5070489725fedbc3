import { DisposableStore } from '../../../src-main/base/lifecycle';
import { follow } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { TreeView } from '../../../src-main/keys/tree/tree-view';
import { until } from '../measure';

export const WITHIN_MS = 300_000;
/** Rows of a screen. */
export const SCREEN = 50;

export const text = (string: string): Uint8Array => new TextEncoder().encode(string);

/** Opens a keyspace and its tree as the engine does for a window, and reads the rows in view after each change. */
export function openKeys(client: EtcdClient) {
  const parts = new DisposableStore();
  const keyspace = parts.add(new Keyspace(etcdSource(client, silentLog), silentLog));
  const expanded = ['/', '/registry/', '/registry/services/'].map(text);
  const tree = parts.add(
    new TreeView(keyspace.keys, {
      delimiters: [text('/')],
      filter: text(''),
      expanded,
      byNumber: true,
      joinChains: true,
    }),
  );
  const window = new AbortController();
  parts.defer(() => window.abort());
  void look(tree, window.signal);
  const has = (count: number) =>
    keyspace.status.value.phase.kind === 'live' && tree.summary.value.searched === count;
  return {
    keyspace,
    tree,
    /** Resolves when the tree is live with exactly so many keys. */
    holds: (count: number) => until(() => has(count) || null, WITHIN_MS),
    dispose: () => parts.dispose(),
  };
}

async function look(tree: TreeView, signal: AbortSignal): Promise<void> {
  for await (const list of follow({ value: tree, onChange: (listener) => tree.onChange(listener) }, signal))
    list.rows(0, SCREEN);
}
