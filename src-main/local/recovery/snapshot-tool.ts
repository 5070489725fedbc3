import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import type { BinaryReason } from '@shared/contract/base/reasons';
import { compareMinors } from '@shared/etcd/versions';
import { Failure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { isUntrustedPath } from '../../base/files/owner';
import { RunError, runProgram } from '../../base/programs/run';
import { hasMoreEntries, readBolt } from '../../etcd/backend/bolt';
import { hasChecksum } from '../../etcd/backend/checksum';
import { databaseOf } from '../data/stored-versions';
import { SAYS_DISK_FULL } from '../node/trouble';
import { nodeEnvironment, peerUrl } from '../process/plan';
import type { ClusterRecord, NodeRecord } from '../record/record';

/** A snapshot can have gigabytes, and the disk may be slow. Milliseconds. */
const LIMIT_MS = 10 * 60_000;
/**
 * How far the revisions of a restored cluster are raised, so that they are above all that clients have seen: what etcd advises.
 * https://etcd.io/docs/v3.6/op-guide/recovery/#restoring-with-revision-bump
 */
const BUMP = 1_000_000_000n;

/** The identity of a restored member. */
interface Restored {
  readonly node: NodeRecord;
  /** The other members, which are restored with the same token. */
  readonly peers?: readonly NodeRecord[];
  /** A cluster with another token has another ID, so that members of before can never take part in it. */
  readonly token: string;
  readonly dataFolder: string;
  /** How many revisions the file is behind the start of the cluster that it replaces; null keeps its revisions. */
  readonly behind: bigint | null;
}

/** The tool's file, the version of the etcd that it belongs to, and what ends its runs. */
interface Program {
  readonly path: string;
  readonly version: string;
  readonly signal: AbortSignal;
}

/** etcd's own tool that restores snapshot files: etcdutl, or before 3.6 etcdctl. It lies beside the etcd. */
export class SnapshotTool {
  private constructor(
    private readonly program: Program,
    /** Whether it can raise the revisions: since 3.6, and in the later patches of 3.4 and 3.5. */
    readonly raises: boolean,
  ) {}

  /**
   * Finds the tool and runs it once, so that its own faults are never blamed on a snapshot. `signal` ends this run and later ones.
   * Throws RESTORE_TOOL_UNUSABLE.
   */
  static async beside(
    { path, executable, version }: ClusterRecord['etcd'],
    signal = new AbortController().signal,
  ): Promise<SnapshotTool> {
    const name = `${compareMinors(version, '3.6') < 0 ? 'etcdctl' : 'etcdutl'}${extname(path)}`;
    const places = [path, executable].map((each) => join(dirname(each), name));
    const [first = name] = places;
    const program = { path: places.find((place) => existsSync(place)) ?? first, version, signal };
    if (!existsSync(program.path)) throw unusable(program, { kind: 'missing' });
    const help = await run(program, '', '--help').catch((error: unknown) => {
      throw error instanceof RunError ? unusable(program, error.reason) : error;
    });
    // etcdctl 3.6 answers with the help of its other commands.
    if (!help.includes('--data-dir')) throw unusable(program, { kind: 'no-restore' });
    return new SnapshotTool(program, help.includes('--bump-revision'));
  }

  /**
   * Makes the data of a member of a new cluster, and returns the revision at which its history begins.
   * `dataFolder` must not exist. Throws SNAPSHOT_UNUSABLE, DISK_FULL, and RESTORE_TOOL_UNUSABLE for a tool that another
   * user could replace.
   */
  async restore(file: string, { node, peers = [], token, dataFolder, behind }: Restored): Promise<bigint> {
    const members = [node, ...peers].map((each) => `${each.name}=${peerUrl(each)}`);
    const { size } = await withFileFailures(file, 'read', () => stat(file));
    await run(
      this.program,
      file,
      `--name=${node.name}`,
      `--data-dir=${dataFolder}`,
      `--initial-advertise-peer-urls=${peerUrl(node)}`,
      `--initial-cluster=${members.join()}`,
      `--initial-cluster-token=${token}`,
      ...(hasChecksum(size) ? [] : ['--skip-hash-check']),
      ...(this.raises && behind !== null ? [`--bump-revision=${BUMP + behind}`, '--mark-compacted'] : []),
    ).catch((cause: unknown) => {
      if (!(cause instanceof RunError)) throw cause;
      if (SAYS_DISK_FULL.test(cause.message)) throw new Failure('DISK_FULL', { path: dataFolder }, { cause });
      throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: cause.reason }, { cause });
    });
    const database = databaseOf(dataFolder);
    // The node would dial any member that is left from the file, and accept its writes. 3.4 neither reads nor clears this list.
    if (
      compareMinors(this.program.version, '3.5') >= 0 &&
      hasMoreEntries(database, 'members', members.length)
    )
      throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null });
    return readBolt(database, 'meta', 'scheduledCompactRev')?.readBigUInt64BE(0) ?? 0n;
  }
}

/** Runs `snapshot restore`. Throws as `runProgram`, and RESTORE_TOOL_UNUSABLE for a tool at an untrusted path. */
async function run(program: Program, file: string, ...flags: readonly string[]): Promise<string> {
  const { path, version, signal } = program;
  if (await isUntrustedPath(path)) throw unusable(program, { kind: 'planted' });
  return runProgram(path, ['snapshot', 'restore', ...flags, '--', file], {
    environment: { ...nodeEnvironment(process.env, version), ETCDCTL_API: '3' },
    timeoutMs: LIMIT_MS,
    signal,
    isTied: true,
  });
}

function unusable({ path, version }: Program, reason: BinaryReason): Failure {
  return new Failure('RESTORE_TOOL_UNUSABLE', { path, version, reason });
}
