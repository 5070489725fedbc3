import type { LogLine, MomentRow } from '@shared/contract/timeline';
import type { Disposable } from '../base/lifecycle';
import type { ListSource } from '../base/list';
import type { Held } from '../base/ref-counted';
import { LogView } from '../logs/view';
import { countUpTo } from './in-order';
import { lineOf } from './files/recording-file';
import type { Timeline } from './timeline';
import type { Run } from './timelines';

/** A list whose rows can be found by their time. */
export interface TimedList<Row> extends ListSource<Row> {
  /** How many rows are not later than a time, in microseconds since 1970. */
  countUpTo(at: number): number;
}

export type MomentList = TimedList<MomentRow> & { readonly timeline: Timeline };

/** A list of a run's moments. Takes ownership of the reference. */
export function momentsOf(run: Held<Run>): MomentList {
  const { timeline } = run.value;
  return {
    timeline,
    get length() {
      return timeline.moments.length;
    },
    get version() {
      return timeline.version;
    },
    get dropped() {
      return timeline.dropped;
    },
    rows: (from, to) => timeline.rows(from, to),
    countUpTo: (at) => countUpTo(timeline.moments, at),
    onChange: (listener): Disposable => timeline.onChange(listener),
    dispose: () => run.dispose(),
  };
}

/** A list of all lines in a run's logs. Takes ownership of the reference. */
export function linesOf(run: Held<Run>): TimedList<LogLine> {
  const view = new LogView(run.value.logs, () => true);
  return {
    get length() {
      return view.length;
    },
    get version() {
      return view.version;
    },
    get dropped() {
      return view.dropped;
    },
    rows: (from, to) => view.lines(from, to).map(({ row, order }) => lineOf(row, row.node, order)),
    countUpTo: (at) => view.indexAfter(at),
    onChange: (listener) => view.onChange(listener),
    dispose: () => view.dispose().finally(() => void run.dispose()),
  };
}
