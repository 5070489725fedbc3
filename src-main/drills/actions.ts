import { type DatabaseTask, type DrillAction, type NodeVerb, nodeVerbs } from '@shared/contract/drill-script';
import type { DrillNote } from '@shared/contract/drills';
import type { ClusterNode } from '@shared/contract/nodes';
import { isOpenTo } from '@shared/local/verbs';
import { Failure } from '../base/failure';
import { KV } from '../etcd/gen/kv_pb';
import { defragment, disarm, presentRevision } from '../members/alarm-steps';
import { type DrillCluster, succeeds } from './drill-cluster';

const FLAP = { upMs: 1500, downMs: 1500 };
const WRITERS = 50;

/** Performs one action of a drill, and yields its notes. Throws as the same action of a user does. */
export async function* perform(action: DrillAction, subject: DrillCluster): AsyncGenerator<DrillNote> {
  for (const verb of nodeVerbs) {
    const target = action[verb];
    if (target) yield* onNodes(verb, await subject.choose(target), subject);
  }
  const { split, heal, write, read, database, expect } = action;
  if (split) yield await done('split', splitInto(split, subject));
  if (heal && subject.cluster.faults.length > 0)
    yield await done('heal', subject.clusters.heal(subject.id, null));
  if (write) yield await done('write', writeOften(write, subject));
  if (database) yield await done(database, onDatabase(database, subject));
  if (expect) yield { kind: 'expected', what: expect, isMet: await subject.expect(expect) };
  for (const node of read ? await subject.choose(read) : []) {
    const [linearizable, serializable] = await Promise.all([
      subject.reads(node, false),
      subject.reads(node, true),
    ]);
    yield { kind: 'read', node: node.name, running: subject.running.length, linearizable, serializable };
  }
}

async function done(
  task: Extract<DrillNote, { kind: 'done' }>['task'],
  work: Promise<unknown>,
): Promise<DrillNote> {
  await work;
  return { kind: 'done', task };
}

async function* onNodes(
  verb: NodeVerb,
  chosen: readonly ClusterNode[],
  subject: DrillCluster,
): AsyncGenerator<DrillNote> {
  const { id, clusters, cluster } = subject;
  if (verb !== 'start' && verb !== 'resume') subject.noteLeader();
  // A presenter may have done it by hand already.
  const open = chosen.filter((node) => isOpenTo(verb, node));
  // Only members that run can take in a node.
  if (verb === 'start') open.sort((one, other) => Number(one.joins !== null) - Number(other.joins !== null));
  const nodes = open.map(({ name }) => name);
  if (nodes.length === 0) return;
  const rest = cluster.nodes.map(({ name }) => name).filter((name) => !nodes.includes(name));
  const act: Readonly<Record<NodeVerb, (node: string) => Promise<unknown>>> = {
    kill: (node) => clusters.killNode(id, node),
    stop: (node) => clusters.stopNode(id, node),
    start: (node) => clusters.startNode(id, node),
    restart: (node) => clusters.restartNode(id, node),
    pause: (node) => clusters.pauseNode(id, node),
    resume: (node) => clusters.resumeNode(id, node),
    'cut-off': (node) => clusters.disturb(id, { kind: 'cut-off', node }),
    flap: (node) => clusters.disturb(id, { kind: 'cut-off', node, flap: FLAP }),
    'fail-disk': (node) => subject.failDisk(node),
    replace: (node) => clusters.replaceNode(id, node),
  };
  if (verb === 'cut-off' && nodes.length > 1 && rest.length > 0)
    await subject.inflict(verb, () => clusters.disturb(id, { kind: 'split', groups: [nodes, rest] }), nodes);
  else {
    for (const [index, node] of nodes.entries()) {
      const isInTurn = index > 0 && (verb === 'restart' || verb === 'replace');
      if (isInTurn && !(await subject.expect('healthy')))
        yield { kind: 'expected', what: 'healthy', isMet: false };
      if (verb === 'start' || verb === 'resume') await act[verb](node);
      else await subject.inflict(verb, () => act[verb](node), [node]);
    }
  }
  yield { kind: 'did', verb, nodes };
}

async function splitInto(count: number, subject: DrillCluster): Promise<void> {
  const names = (await subject.choose('all')).map(({ name }) => name).sort();
  const groups = Array.from({ length: count }, (_, group) =>
    names.filter((__, index) => Math.floor((index * count) / names.length) === group),
  );
  subject.noteLeader();
  await subject.inflict('split', () => subject.clusters.disturb(subject.id, { kind: 'split', groups }));
}

async function writeOften(times: number, subject: DrillCluster): Promise<void> {
  let left = times;
  const writer = async () => {
    while (left-- > 0) await subject.write();
  };
  await Promise.all(Array.from({ length: WRITERS }, writer));
}

async function onDatabase(task: DatabaseTask, subject: DrillCluster): Promise<void> {
  const { id, clusters, client, signal, running } = subject;
  if (running.length === 0) throw new Failure('DRILL_NO_TARGET', { target: 'survivor' });
  switch (task) {
    case 'fill':
      return subject.inflict(task, () => subject.fill());
    case 'compact': {
      // A cluster that nobody has written to has no history to drop.
      if ((await presentRevision(client, { signal })) === 1n) await subject.write();
      const revision = await presentRevision(client, { signal });
      // Only the member that is asked waits until its space is free. It does so also when it then refuses a repeated request.
      for (const { clientUrl } of running)
        await succeeds(client.callAt(clientUrl, KV.method.compact, { revision, physical: true }, { signal }));
      return;
    }
    case 'defragment':
      for (const { clientUrl } of running) await defragment(client, clientUrl, { signal });
      return;
    case 'disarm':
      await clusters.observer(id).refresh();
      for (const alarm of subject.alarms) await subject.whenLed((options) => disarm(client, alarm, options));
  }
}
