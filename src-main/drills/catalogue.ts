import type { DrillAction, DrillScript } from '@shared/contract/drill-script';
import { type DrillGroup, drillGroups } from '@shared/contract/drills';

const BUILT_IN: Readonly<Partial<Record<DrillGroup, readonly string[]>>> = {
  crashes: [
    'kill-leader',
    'kill-follower',
    'hang-leader',
    'lose-majority',
    'rolling-restart',
    'replace-member',
  ],
  network: ['cut-off-leader', 'split-2-3', 'split-3-3-3', 'flapping-link', 'no-pre-vote'],
  storage: ['snapshot-catch-up', 'failing-disk', 'fill-quota', 'compact-under-watch'],
  clients: ['lease-and-lock', 'reads-without-quorum', 'patterns'],
};

/** The group of a drill, by its ID. */
export function groupOf(id: string): DrillGroup {
  return drillGroups.find((group) => BUILT_IN[group]?.includes(id)) ?? 'own';
}

/** To start the cluster and to check the promises. Seconds. */
const OVERHEAD = 6;

/** About how long a drill takes when it runs by itself, rounded up to five seconds. */
export function secondsOf(script: DrillScript): number {
  const steps = script.steps.map(({ do: actions, repeat, seconds }) => {
    const times = repeat === 'per-follower' ? script.nodes - 1 : repeat;
    return seconds + times * sum(actions.map((action) => secondsOfAction(action, script)));
  });
  return 5 * Math.ceil((OVERHEAD + sum(steps)) / 5);
}

function secondsOfAction(action: DrillAction, { nodes, cluster }: DrillScript): number {
  const { expect, restart, replace, write } = action;
  if (expect === 'new-leader' || expect === 'no-leader') return (1.5 * cluster.electionMs) / 1000;
  if (expect === 'no-writes' || action.read) return 2;
  if (restart ?? replace) return 3 * ((restart ?? replace) === 'all' ? nodes : 1);
  return write ? write / 300 : 0.5;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
