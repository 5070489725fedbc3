import type { WatchQuery, WatchRow } from '@shared/contract/watch';
import { LogView } from '../../base/log-view/log-view';
import { asStored } from './decoder';
import type { Entry, EventLog } from './event-log';
import { matcherOf } from './matcher';
import { rowOf } from './rows';

/** The events of a watch that match a filter. In a grouped view, those of one transaction share a row. */
export class EventView extends LogView<Entry, WatchRow> {
  constructor(
    log: EventLog,
    { grouped = false, between, ...filter }: Omit<WatchQuery, 'watch'>,
    decoder = asStored,
  ) {
    super(log, {
      matches: matcherOf(filter, decoder),
      rowOf(seq, entry, group) {
        const row = rowOf(seq, entry);
        return group && row.kind === 'event' ? { ...row, group } : row;
      },
      ...(grouped && { groupOf: ({ chunk, index, marker }) => (marker ? null : chunk.revision(index)) }),
      ...(between && { between }),
    });
  }
}
