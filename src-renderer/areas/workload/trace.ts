import { STEPS, type WorkloadFigures } from '@shared/contract/workload';

/** Two outlines in a box of `STEPS` by 1, from the last minute's steps. */
export interface Trace {
  readonly acknowledged: string;
  readonly failed: string;
}

/** The usual height, so that a burst after an outage, which is cut off, does not flatten the rest. */
const USUAL = 0.7;
/** A single failure is seen, too. */
const MIN_HEIGHT = 0.12;

/** Acknowledged operations rise from below, failed ones hang from above. The present is at the right. */
export function traceOf(steps: WorkloadFigures['steps']): Trace {
  // The present step is not over.
  const past = steps.slice(0, -1);
  const counts = past.flatMap(({ acknowledged }) => (acknowledged > 0 ? [acknowledged] : []));
  const usual = counts.sort((one, other) => one - other)[counts.length >> 1] ?? 1;
  const height = (count: number) =>
    count === 0 ? 0 : Math.min(1, Math.max(MIN_HEIGHT, (count / usual) * USUAL));
  const start = STEPS - past.length;
  return {
    acknowledged: outline(
      start,
      1,
      past.map(({ acknowledged }) => 1 - height(acknowledged)),
    ),
    failed: outline(
      start,
      0,
      past.map(({ failed }) => height(failed)),
    ),
  };
}

function outline(start: number, base: number, heights: readonly number[]): string {
  const steps = heights.map((height) => `V${+height.toFixed(3)}h1`);
  return `M${start} ${base}${steps.join('')}V${base}Z`;
}
