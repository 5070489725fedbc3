import { MAX_ROWS } from '@shared/contract/base/procedures';
import type { PlanRequest, PlanRow, ReadyPlan, RowKind } from '@shared/contract/changes';
import type { EngineClient } from '../../src-main/control/client';
import { errorOf } from '../clusters/follow-job';
import type { Invocation } from '../frame/action';
import { texts } from '../texts/index';

/** Makes a plan, which lasts as long as the command is connected. */
export async function makePlan(
  engine: EngineClient,
  request: PlanRequest,
  { output, signal }: Invocation,
): Promise<ReadyPlan> {
  // Leaving a `for await` would close the stream, and the plan with it.
  const states = await engine.changes.plan(request, { signal });
  for (let next = await states.next(); !next.done; next = await states.next()) {
    const state = next.value;
    if (state.phase === 'failed') throw errorOf({ kind: 'failure', failure: state.failure });
    if (state.phase === 'planning') output.progress(texts.keys.comparing(state.read));
    else if (state.writing) {
      if (state.isPartial) output.note(texts.keys.partial);
      return state;
    }
  }
  throw new Error('A plan ended before it was ready.');
}

/** What the commands call a row. Their collisions are keys that get another value. */
export const DIFFERENCES = {
  new: 'added',
  changed: 'changed',
  collision: 'changed',
  removed: 'removed',
  equal: 'equal',
} as const satisfies Record<RowKind, string>;

export const SIGNS = { added: '+', changed: '~', removed: '-', equal: '=' } as const;

export function countsOf({ counts }: ReadyPlan) {
  const { changed, collision, removed, equal } = counts;
  return { added: counts.new, changed: changed + collision, removed, equal };
}

export function differencesIn(plan: ReadyPlan): number {
  const { added, changed, removed } = countsOf(plan);
  return added + changed + removed;
}

/** The first `limit` rows that are not equal, a page at a time. */
export async function* differingRows(
  engine: EngineClient,
  { plan }: ReadyPlan,
  signal: AbortSignal,
  limit = Infinity,
): AsyncGenerator<readonly PlanRow[]> {
  const kinds: RowKind[] = ['new', 'changed', 'collision', 'removed'];
  for await (const { view, length } of await engine.changes.rows.open({ plan, kinds }, { signal })) {
    for (let from = 0, end = Math.min(length, limit); from < end; from += MAX_ROWS) {
      const to = Math.min(from + MAX_ROWS, end);
      yield (await engine.changes.rows.rows({ view, from, to }, { signal })).rows;
    }
    return;
  }
}
