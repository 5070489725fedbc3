import { join } from 'node:path';
import { needsSnapshot } from '@shared/etcd/versions';
import { Failure, isFailure } from '../../base/failure';
import type { OpenLog } from '../node/log-file';
import { closeLog } from '../node/log-file';
import type { LocalNode } from '../node/node';
import { isNew } from '../node/without-data';
import { erase } from '../data/folders';
import { socketIn } from '../process/listening';
import { CERTIFICATE_FOLDER } from '../process/peer-tls';
import { hasPeerTls, type Listening, type NodeStart, nodeArguments, nodeEnvironment } from '../process/plan';
import type { ProcessTable } from '../process/process-table';
import { recordFor } from '../record/node-etcd';
import type { ClusterRecord } from '../record/record';
import { databaseOf, minorIn } from '../data/stored-versions';
import { eraseBlankLog, missingData } from '../data/missing-data';
import { refuseDataOfOthers, refuseMixedData, refuseTwin } from './foreign-data';
import { givenPeerPortIn } from './given-port';
import { joinedCluster } from './lost-data';
import { portTaken, refuseHeldData, refuseRunningCopy } from './refusals';

export interface StartOptions {
  /** All nodes of the cluster, also those that are not to be started. */
  readonly all: readonly LocalNode[];
  /** The current record of the cluster, including its nodes. */
  readonly record: () => ClusterRecord;
  /** Writes the record, which marks a node as started before it has a process. */
  readonly save: () => Promise<void>;
  readonly table: ProcessTable;
  /** Makes the running members take in a node that is to join them. */
  readonly join: (node: LocalNode) => Promise<void>;
  /** Makes the relay hold the ports of a node; returns where the node is to listen. */
  readonly open: (node: LocalNode) => Promise<Listening>;
  /** Whether they go on without all other members, for which etcd forgets those: `--force-new-cluster`. */
  readonly alone?: boolean;
  /** Whether the app is closing; nothing is started then. */
  readonly closing: () => boolean;
  /** The names of our other running clusters by their ports; null when the ports were already checked. */
  readonly reserved: ReadonlyMap<number, string> | null;
}

interface Ready {
  readonly node: LocalNode;
  readonly log: OpenLog;
  readonly listening: Listening;
  /** See `joinedCluster`. */
  readonly joins: string | null;
}

/**
 * Starts the nodes together; all processes exist when it resolves. A node that cannot be started is shown as
 * failed and does not hold up the others. Returns the failures. Throws an unexpected error only when no node is
 * left half started.
 */
export async function startNodes(nodes: readonly LocalNode[], options: StartOptions): Promise<Failure[]> {
  const failures: Failure[] = [];
  const bugs: unknown[] = [];
  const fail = (node: LocalNode, error: unknown) => {
    if (isFailure(error)) failures.push(error);
    else bugs.push(error);
    node.fail(isFailure(error) ? error : cancelled());
  };
  const ready: Ready[] = [];
  await Promise.all(
    nodes.map(async (node) => {
      try {
        await checkNode(node, options);
        await node.protection.prepare(node.clientUrl);
        noteUntoldMove(node);
        if (node.record.joins && isNew(node)) {
          // If the app ends once the members list it, only the record can say that it is to get a vote.
          await options.save();
          await options.join(node);
        }
        const joins = await joinedCluster(node, options.all);
        await eraseBlankLog(node.dataFolder);
        const listening = await options.open(node);
        // etcd makes a new certificate only when there is none, and cannot start with one that a kill left half written.
        if (hasPeerTls(listening)) await erase(join(node.dataFolder, CERTIFICATE_FOLDER));
        // etcd 3.4 does not replace the client socket that a killed process left.
        const socket = socketIn(node.folder, listening.client);
        if (socket !== null) await erase(socket);
        ready.push({ node, log: node.prepare(), listening, joins });
      } catch (error) {
        fail(node, error);
      }
    }),
  );
  try {
    if (bugs.length > 0) throw cancelled();
    await options.save();
    if (options.closing()) throw cancelled();
  } catch (error) {
    for (const { node, log } of ready) {
      closeLog(log);
      fail(node, error);
    }
    return orThrow(bugs, failures);
  }
  const record = options.record();
  // Each call starts its process before it returns its promise; nothing is awaited in between.
  const launched = ready.map(({ node, log, listening, joins }) =>
    node.launch(
      launchOf(recordFor(record, node.name), node, { listening, joins, alone: options.alone ?? false }),
      log,
    ),
  );
  const ends = await Promise.allSettled(launched);
  for (const [index, end] of ends.entries()) {
    const node = ready[index]?.node;
    if (end.status === 'rejected' && node) fail(node, end.reason);
  }
  return orThrow(bugs, failures);
}

/** The failure of a node that was not started although nothing is wrong with it. */
function cancelled(): Failure {
  return new Failure('CANCELLED', { action: 'start' });
}

function orThrow(bugs: readonly unknown[], failures: Failure[]): Failure[] {
  if (bugs.length > 0) throw bugs[0];
  return failures;
}

/**
 * Throws NODE_PORT_TAKEN or NODE_DATA_IN_USE: etcd would report both, but later, and the second only after 10 s. Also throws
 * as `refuseRunningCopy`, `refuseDataOfOthers`, `refuseTwin` and `refuseMixedData`.
 */
async function checkNode(node: LocalNode, { all, record, reserved, table }: StartOptions): Promise<void> {
  await refuseHeldData([node], table);
  // A node without data cannot pass for a member of the copy.
  if (missingData(node.dataFolder) === null) await refuseRunningCopy(record(), all, table);
  refuseDataOfOthers(node, all);
  refuseTwin(node, all);
  refuseMixedData(node, all);
  const taken = reserved && (await portTaken(node, reserved));
  if (taken) throw taken;
}

/** A record or data from a backup can be from before a move. The members must then be told the record's port. */
function noteUntoldMove({ record, dataFolder, notes }: LocalNode): void {
  const given = givenPeerPortIn(dataFolder) ?? record.peerPort;
  if (given !== record.peerPort) notes.change({ movedFrom: record.movedFrom ?? given });
}

function launchOf(
  record: ClusterRecord,
  node: LocalNode,
  start: Pick<NodeStart, 'listening' | 'joins' | 'alone'>,
) {
  const { path, executable, version } = record.etcd;
  const { dataFolder, protection } = node;
  const snapshots = needsSnapshot(minorIn(databaseOf(dataFolder)) ?? record.dataVersion ?? null, version);
  return {
    identity: { name: node.name, dataFolder, path, executable, runs: null },
    version,
    listening: start.listening,
    arguments: nodeArguments(record, node.record, {
      dataFolder,
      snapshots,
      tlsFlags: protection.flags,
      ...start,
    }),
    environment: nodeEnvironment(process.env, version),
  };
}
