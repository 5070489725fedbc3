import { Failure } from '../../base/failure';
import type { LocalNode } from '../node/node';
import { untilServing } from '../node/until-serving';

type Restarted = Pick<LocalNode, 'name' | 'lives' | 'serves'> & { readonly process: object | null };

/**
 * Restarts nodes one after the other, each once the one before serves, so that the cluster keeps its quorum. Skips a node that
 * was stopped or restarted meanwhile. Throws RESTARTS_HALTED when a node that served does not come back, and as `restart`.
 */
export async function restartInTurn(
  nodes: readonly Restarted[],
  cluster: { restart(name: string): Promise<void>; isStopping(): boolean },
): Promise<void> {
  const running = nodes.filter(({ lives }) => lives).map((node) => ({ node, process: node.process }));
  let missing: Restarted | undefined;
  for (const { node, process } of running) {
    if (cluster.isStopping()) return;
    if (node.process !== process) continue;
    if (missing) throw new Failure('RESTARTS_HALTED', { node: missing.name });
    const mustServe = node.serves;
    await cluster.restart(node.name);
    await untilServing(node);
    if (!(mustServe ? node.serves : node.lives)) missing = node;
  }
}
