import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import { compareMinors } from '@shared/etcd/versions';
import { Failure, isFailure } from '../../base/failure';
import { onDisk } from '../../base/files/file-failure';
import { mayBePlanted } from '../../base/files/owner';
import { RunError, runProgram } from '../../base/programs/run';
import { hasMoreEntries, readBolt } from '../data/bolt';
import { databaseOf } from '../data/data-says';
import { SAYS_DISK_FULL } from '../node/trouble';
import { nodeEnvironment, peerUrl } from '../process/plan';
import type { ClusterRecord, NodeRecord } from '../record/record';
import { hasChecksum } from './snapshot-contents';

/** A snapshot can have gigabytes, and the disk may be slow. Milliseconds. */
const LIMIT_MS = 10 * 60_000;
/** A crafted file of a few kB can make the tool take all memory. Bytes. */
const memoryFor = (size: number) => 2 ** 30 + 4 * size;
/**
 * How far the revisions of a restored cluster are raised, so that they are above all that clients have seen: what etcd advises.
 * https://etcd.io/docs/v3.6/op-guide/recovery/#restoring-with-revision-bump
 */
const BUMP = 1_000_000_000n;

/** What a restored member is to be. */
interface Restored {
  readonly node: NodeRecord;
  /** A cluster with another token has another ID, so that members of before can never take part in it. */
  readonly token: string;
  readonly dataFolder: string;
  /** How many revisions the file is behind the start of the cluster that it replaces. */
  readonly behind: bigint;
}

/** etcd's own tool that restores snapshot files: etcdutl, or before 3.6 etcdctl. It lies beside the etcd. */
export class SnapshotTool {
  readonly #path: string;
  readonly #version: string;

  /** `signal` ends the tool. Throws ETCD_UNUSABLE when the tool is missing. */
  constructor(
    { path, executable, version }: ClusterRecord['etcd'],
    private readonly signal = new AbortController().signal,
  ) {
    const name = `${compareMinors(version, '3.6') < 0 ? 'etcdctl' : 'etcdutl'}${extname(path)}`;
    const places = [path, executable].map((each) => join(dirname(each), name));
    const [first = name] = places;
    const found = places.find((place) => existsSync(place));
    if (found === undefined) throw new Failure('ETCD_UNUSABLE', { path: first, reason: { kind: 'missing' } });
    this.#path = found;
    this.#version = version;
  }

  /**
   * Makes the data of a member that is alone in a new cluster, and returns the revision at which its history begins. `dataFolder` must
   * not exist. Throws SNAPSHOT_UNUSABLE, DISK_FULL, and ETCD_UNUSABLE for a tool that another user has planted.
   */
  async restore(file: string, { node, token, dataFolder, behind }: Restored): Promise<bigint> {
    const { size } = await onDisk(file, 'read', () => stat(file));
    await this.#run(
      file,
      size,
      `--name=${node.name}`,
      `--data-dir=${dataFolder}`,
      `--initial-advertise-peer-urls=${peerUrl(node)}`,
      `--initial-cluster=${node.name}=${peerUrl(node)}`,
      `--initial-cluster-token=${token}`,
      ...(hasChecksum(size) ? [] : ['--skip-hash-check']),
      ...((await this.raises()) ? [`--bump-revision=${BUMP + behind}`, '--mark-compacted'] : []),
    ).catch((cause: unknown) => {
      const isFull = isFailure(cause) && SAYS_DISK_FULL.test(JSON.stringify(cause.data));
      throw isFull ? new Failure('DISK_FULL', { path: dataFolder }, { cause }) : cause;
    });
    const database = databaseOf(dataFolder);
    // A node would dial a member that a crafted file kept, and take its writes. 3.4 neither reads nor clears this list.
    if (compareMinors(this.#version, '3.5') >= 0 && hasMoreEntries(database, 'members', 1))
      throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null });
    return readBolt(database, 'meta', 'scheduledCompactRev')?.readBigUInt64BE(0) ?? 0n;
  }

  /** Whether it can raise the revisions: since 3.6, and in the later patches of 3.4 and 3.5. */
  async raises(): Promise<boolean> {
    return (await this.#run('', 0, '--help')).includes('--bump-revision');
  }

  async #run(file: string, size: number, ...flags: readonly string[]): Promise<string> {
    if (await mayBePlanted(this.#path))
      throw new Failure('ETCD_UNUSABLE', { path: this.#path, reason: { kind: 'planted' } });
    const environment = { ...nodeEnvironment(process.env, this.#version), ETCDCTL_API: '3' };
    const options = {
      environment,
      timeoutMs: LIMIT_MS,
      signal: this.signal,
      isTied: true,
      memoryBytes: memoryFor(size),
    };
    try {
      return await runProgram(this.#path, ['snapshot', 'restore', ...flags, '--', file], options);
    } catch (error) {
      if (!(error instanceof RunError)) throw error;
      throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: error.reason }, { cause: error });
    }
  }
}
