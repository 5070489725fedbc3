import { dirname } from 'node:path';
import type { Backup } from '@shared/contract/backups';
import { Failure } from '../base/failure';
import { freeBytes } from '../base/files/free-space';
import { writePrivateFile } from '../base/files/private-file';
import { snapshot } from '../etcd/calls/snapshot';
import type { EtcdClient } from '../etcd/client/client';
import { hexId } from '../etcd/ids';
import type { Count } from '../jobs/progress-meter';
import { currentMember } from './current-member';
import { verifiedBlocks } from './verified-blocks';

export interface SaveOptions {
  readonly signal: AbortSignal;
  readonly progress?: (count: Count) => void;
  /** Called when the member is chosen. */
  readonly began?: (from: Pick<Backup, 'endpoint' | 'isCurrent'>) => void;
  /** A file of that name is kept by default. */
  readonly existing?: 'keep' | 'replace';
}

export type SavedSnapshot = Omit<Backup, 'id' | 'connection' | 'name' | 'origin'>;

/** Local clusters may share the disk, and etcd exits when it is full. Bytes. */
const SPARE_BYTES = 128 * 2 ** 20;

/**
 * Saves a snapshot of the whole cluster from an up-to-date member (see `currentMember`), in the format of `etcdctl snapshot
 * save`. The file is private, and gets its name only after its SHA-256 is verified. Its folder must exist. Writes nothing
 * to the cluster, and needs root where authentication is on. Fails with BACKUP_DAMAGED, BACKUP_NEEDS_ROOM, and as
 * `snapshot` and `writePrivateFile` do.
 */
export async function saveSnapshot(
  client: EtcdClient,
  path: string,
  { signal, progress, began, existing = 'keep' }: SaveOptions,
): Promise<SavedSnapshot> {
  const { channel, status, isCurrent } = await currentMember(client, signal);
  const { endpoint } = channel;
  began?.({ endpoint, isCurrent });
  const takenAt = new Date().toISOString();
  let [total, sha256] = [0, ''];
  const blocks = verifiedBlocks(snapshot(channel, { signal }), {
    sized: (size) => refuseWithoutRoom(dirname(path), (total = size)),
    received: (done) => progress?.({ done, total, unit: 'bytes' }),
    ended: (hash) => {
      if (hash === null) throw new Failure('BACKUP_DAMAGED', { endpoint });
      sha256 = hash;
    },
  });
  const bytes = await writePrivateFile(path, blocks, { existing, signal });
  const clusterId = status?.header ? hexId(status.header.clusterId) : null;
  return { path, takenAt, bytes, sha256, endpoint, version: status?.version ?? null, clusterId, isCurrent };
}

async function refuseWithoutRoom(folder: string, bytes: number): Promise<void> {
  const [needed, free] = [bytes + SPARE_BYTES, await freeBytes(folder)];
  if (free >= needed) return;
  const [neededMiB, freeMiB] = [Math.ceil(needed / 2 ** 20), Math.floor(free / 2 ** 20)];
  throw new Failure('BACKUP_NEEDS_ROOM', { folder, neededMiB, freeMiB });
}
