import type { DrillReport, DrillRun } from '@shared/contract/drills';
import type { Story } from '@shared/contract/stories';
import { verdictOn, type WorkloadRun } from '@shared/contract/workload';
import type { Timeline } from '../../timeline/timeline';

/** What a drill found. Without a workload that has checked all of it, etcd's promises are not decided. */
export function reportOf(
  { steps }: Pick<DrillRun, 'steps'>,
  load: WorkloadRun | null,
  timeline: Timeline,
): DrillReport {
  const check = load?.phase.kind === 'ended' ? load.phase.check : null;
  const figures = load?.figures;
  const expected = steps.flatMap(({ notes }) => notes).filter((note) => note.kind === 'expected');
  const unmet = expected.filter(({ isMet }) => !isMet).length;
  const none = verdictOn(0, 0);
  const promises: DrillReport['promises'] = {
    script: { outcome: unmet > 0 ? 'broken' : 'held', checked: expected.length, wrong: unmet },
    ...(check?.audit ?? { kept: none, order: none, search: none, watch: none, lease: none, lock: none }),
  };
  const outcomes = Object.values(promises).map(({ outcome }) => outcome);
  return {
    outcome: (['broken', 'undecided'] as const).find((each) => outcomes.includes(each)) ?? 'held',
    promises,
    failovers: timeline.stories.flatMap((story) => failoverOf(story, timeline)),
    operations: {
      tried: figures ? figures.acknowledged + figures.failed : null,
      acknowledged: figures?.acknowledged ?? null,
      failed: figures?.failed ?? null,
      unknown: figures?.unknown ?? null,
      lost: check?.missing ?? null,
    },
  };
}

function failoverOf(
  { kind, about, leader, from, to, parts }: Story,
  { clients }: Timeline,
): DrillReport['failovers'] {
  if (kind === 'cut-off' || about === null || leader === null || to === null) return [];
  const facts = parts.map(({ fact }) => fact);
  // A paused leader can come back in its own term.
  if (!facts.some((fact) => fact.kind === 'wins' || fact.kind === 'leads')) return [];
  const noticed = facts.find((fact) => fact.kind === 'notices');
  const outage = clients.during({ from, to })?.outage ?? null;
  const figures = {
    detect: noticed?.after ?? null,
    elect: to - from,
    firstWrite: outage && outage.to - from,
    outage: outage && outage.to - outage.from,
  };
  return [{ from: about, to: leader, ...figures }];
}
