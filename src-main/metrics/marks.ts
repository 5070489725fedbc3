import type { MetricsMark } from '@shared/contract/metrics';
import type { Happening, Moment } from '@shared/contract/moments';

/** More cannot be told apart in a chart. */
const MAX_MARKS = 200;
const FAULTS = new Set<Happening['kind']>(['ends', 'pauses', 'resumes', 'fault', 'dropped', 'damaged']);

/** The elections and faults of a timeline from a time on, in milliseconds since 1970. */
export function marksOf(moments: readonly Moment[], from: number): MetricsMark[] {
  return moments
    .slice(moments.findLastIndex(({ at }) => at / 1000 < from) + 1)
    .flatMap(({ at, node, what }): MetricsMark[] => {
      if (what.kind === 'became' && what.role === 'leader')
        return [{ kind: 'election', at: at / 1000, node }];
      return FAULTS.has(what.kind) ? [{ kind: 'fault', at: at / 1000, node, what }] : [];
    })
    .slice(-MAX_MARKS);
}
