import type { Cluster } from '@shared/contract/local';
import { compareMinors, updateOf } from '@shared/etcd/versions';
import { until } from '../until';
import { type EtcdFolder, etcdFolders } from './etcd';

/** Each change from one of the test's etcds to another that is of one of these kinds: both versions, then both etcds. */
export function changesOf(...kinds: readonly string[]) {
  return etcdFolders().flatMap((from) =>
    etcdFolders()
      .filter((to) => compareMinors(from.version, to.version) !== 0)
      .filter((to) => kinds.includes(updateOf(from.version, to.version).kind))
      .map((to) => [from.version, to.version, from, to] as const),
  );
}

/** The test's etcds after `from`, up to `to`, oldest first. */
export function stepsBetween(from: EtcdFolder, to: EtcdFolder): EtcdFolder[] {
  return etcdFolders()
    .filter(
      ({ version }) => compareMinors(version, from.version) > 0 && compareMinors(version, to.version) <= 0,
    )
    .sort((a, b) => compareMinors(a.version, b.version));
}

/** Waits until each node knows that all members run that minor version. */
export async function updatedTo({ nodes }: Cluster, version: string): Promise<void> {
  for (const { name, clientUrl } of nodes) {
    await until(`${name} knows of the update`, async () => {
      const { etcdcluster } = (await (await fetch(`${clientUrl}/version`)).json()) as { etcdcluster: string };
      return version.startsWith(etcdcluster.replace(/0$/, ''));
    });
  }
}
