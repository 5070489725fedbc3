import type { Cluster } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import type { ClusterNode } from '@shared/contract/nodes';
import { isAlive } from '@shared/local/running';
import { isOpenTo } from '@shared/local/verbs';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { faultText } from '../../src-renderer/words/faults';
import type { Invocation, Run } from '../frame/action';
import { CommandError, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { type ClusterOptions, findCluster, refuseLastCopies, refuseStopped } from './choose-cluster';
import { chooseGroups, chooseNode, isRole, refuseAlone } from './choose-node';
import { current, membersOf } from './live';
import { canElect, type Observed, settle } from './settle';
import { failedNodes, storyOf } from './story';
import { hasQuorum, summaryOf } from './summary';
import { bringsBack, type Verb } from './words';

const { fault, choose } = texts.clusters;

interface Options extends ClusterOptions {
  readonly force?: boolean;
}

/** What a command did: in words, and to which node. */
interface Done {
  readonly text: string;
  readonly node?: string;
  /** Whether it took the node away. */
  readonly isLoss?: boolean;
}

type Act = (engine: EngineClient, cluster: Cluster, report: MembersReport) => Promise<Done>;

const CALLS: Readonly<
  Record<Verb, (engine: EngineClient, ref: { cluster: string; node: string }) => Promise<unknown>>
> = {
  kill: ({ local }, ref) => local.killNode(ref),
  pause: ({ local }, ref) => local.pauseNode(ref),
  resume: ({ local }, ref) => local.resumeNode(ref),
  stop: ({ local }, ref) => local.stopNode(ref),
  start: ({ local }, ref) => local.startNode(ref),
  'cut-off': ({ local }, { cluster, node }) => local.disturb({ cluster, fault: { kind: 'cut-off', node } }),
};

export function onNode(verb: Verb): Run<Options> {
  return (invocation) =>
    actAndTell(invocation, async (engine, cluster, report) => {
      const [target = ''] = invocation.args;
      if (verb !== 'start') refuseStopped(cluster);
      if (verb === 'cut-off') refuseAlone(cluster);
      const node = chooseNode(cluster, report, target, verb);
      if (!isOpenTo(verb, node)) throw new CommandError('NODE_STATE', whyNot(verb, node), choose.seeStatus);
      if ((verb === 'kill' || verb === 'stop') && !invocation.options.force)
        refuseLastCopies(cluster, [node.name]);
      await CALLS[verb](engine, { cluster: cluster.id, node: node.name });
      return { text: fault[verb](node.name), node: node.name, isLoss: !bringsBack(verb) };
    });
}

export const split: Run<Options> = (invocation) =>
  actAndTell(invocation, async (engine, cluster, report) => {
    refuseStopped(cluster);
    refuseAlone(cluster);
    const wanted = { kind: 'split', groups: chooseGroups(cluster, report, invocation.args) } as const;
    await engine.local.disturb({ cluster: cluster.id, fault: wanted });
    return { text: faultText(wanted) };
  });

export const heal: Run<Options> = (invocation) =>
  actAndTell(invocation, async (engine, cluster) => {
    refuseStopped(cluster);
    await engine.local.heal({ cluster: cluster.id, id: null });
    return { text: cluster.faults.length > 0 ? fault.healed : fault.nothingToHeal };
  });

function whyNot(verb: Verb, node: ClusterNode): string {
  if (!isAlive(node)) return fault.isNotRunning(node.name);
  if (verb === 'start') return fault.isRunning(node.name);
  return verb === 'pause' ? fault.isPaused(node.name) : fault.isNotPaused(node.name);
}

/** Acts, waits for what follows, and prints it. A quorum that the user took away is no finding, but an election that fails is. */
async function actAndTell(invocation: Invocation<Options>, act: Act): Promise<number> {
  const { args, output, signal } = invocation;
  const { done, after, termBefore } = await withEngine(async (engine) => {
    const found = await findCluster(engine, invocation);
    const members = membersOf(engine, { kind: 'local', cluster: found.id });
    let report = await current(members, signal);
    // A role may be asked for during an election, or before a new engine has heard the nodes.
    if (args.flatMap((arg) => arg.split(',')).some(isRole) && !report.health.leader)
      ({ report } = await settle(engine, found.name, invocation));
    const term = report.health.leader?.term ?? '';
    return {
      termBefore: term,
      done: await act(engine, found, report),
      after: await settle(engine, found.name, invocation, term),
    };
  });
  const { cluster, report } = after;
  const isNews = report.health.leader?.term !== termBefore;
  await output.result({ ...summaryOf(cluster.name, cluster, report), node: done.node }, () =>
    [...(isNews && tellsLossOf(after, done) ? [] : [done.text]), ...storyOf(after, isNews)].join('\n'),
  );
  const hasFailed = failedNodes(cluster).some(({ name }) => name === done.node);
  return hasFailed || (canElect(cluster, report.health) && !hasQuorum(report.health)) ? FINDING : FINE;
}

/** Whether the headline itself says what happened to the node. */
function tellsLossOf({ report }: Observed, { node, isLoss }: Done): boolean {
  const { headline } = report.health;
  const loss = 'lost' in headline ? headline.lost : 'cause' in headline ? headline.cause : null;
  return isLoss === true && loss !== null && loss.node === node && loss.how !== 'unknown';
}
