import { withoutRemoved } from '@shared/contract/nodes';
import { isAlive } from '@shared/local/running';
import type { EngineClient } from '../../src-main/control/client';
import { chooseGroups, chooseNode } from '../clusters/choose-node';
import { canElect, type Observed } from '../clusters/settle';
import { failedNodes } from '../clusters/story';
import { hasQuorum } from '../clusters/summary';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const { fault } = texts.clusters;
const say = texts.run.library;

/** What the library does to a cluster: see quorate.d.ts. It chooses nodes and waits as the commands do. */
export class Faults {
  /** `settled` waits until the cluster has taken in what was done to it. */
  constructor(
    private readonly engine: EngineClient,
    private readonly settled: () => Promise<Observed>,
  ) {}

  async leader(): Promise<string | null> {
    const { health } = (await this.settled()).report;
    return hasQuorum(health) ? (health.leader?.name ?? null) : null;
  }

  async kill(target: string): Promise<string> {
    const { cluster, report } = await this.settled();
    const node = chooseNode(cluster, report, target, 'kill');
    if (!isAlive(node)) throw new CommandError('NODE_STATE', fault.isNotRunning(node.name));
    await this.engine.local.killNode({ cluster: cluster.id, node: node.name });
    await this.#takenIn();
    return node.name;
  }

  async start(target?: string): Promise<void> {
    const { cluster, report } = await this.settled();
    const meant = target === undefined ? cluster.nodes : [chooseNode(cluster, report, target, 'start')];
    const down = withoutRemoved(meant).filter((node) => !isAlive(node));
    for (const { name } of down) await this.engine.local.startNode({ cluster: cluster.id, node: name });
    const failed = failedNodes((await this.#takenIn()).cluster);
    const node = down.find(({ name }) => failed.some((each) => each.name === name));
    if (node) throw new CommandError('NODE_STATE', say.notStarted(node.name, cluster.folder));
  }

  async split(named: readonly (readonly string[])[]): Promise<string[][]> {
    const { cluster, report } = await this.settled();
    if (cluster.nodes.length === 1) throw new CommandError('NO_LINKS', fault.alone(cluster.name));
    const groups = chooseGroups(cluster, report, named.map(String), say.groups);
    await this.engine.local.disturb({ cluster: cluster.id, fault: { kind: 'split', groups } });
    await this.#takenIn();
    return groups;
  }

  async heal(): Promise<void> {
    const { cluster } = await this.settled();
    await this.engine.local.heal({ cluster: cluster.id, id: null });
    await this.#takenIn();
  }

  /** A test must not go on as if there were a leader, when the election has failed. */
  async #takenIn(): Promise<Observed> {
    const after = await this.settled();
    const { health } = after.report;
    if (canElect(after.cluster, health) && !hasQuorum(health))
      throw new CommandError('NO_LEADER', say.noElection(after.cluster.folder));
    return after;
  }
}
