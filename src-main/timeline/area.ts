import type { LogLine, MomentRow, TimelineSource } from '@shared/contract/timeline';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import type { Sources } from '../sources/sources';
import type { Recordings } from './recordings';
import { takeUploads } from './files/upload';
import type { Timelines } from './timelines';
import { linesOf, type MomentList, momentsOf, type TimedList } from './views';

interface Needs {
  readonly timelines: Timelines;
  readonly recordings: Recordings;
  readonly sources: Pick<Sources, 'transfers'>;
}

/** Registers the area of Raft timelines, live and recorded. */
export function timelineArea({ timelines, recordings, sources }: Needs, os: Implementer['timeline']) {
  const moments = new ListViews<MomentRow, MomentList>();
  const lines = new ListViews<LogLine, TimedList<LogLine>>();
  const hold = (source: TimelineSource, signal?: AbortSignal) =>
    source.kind === 'recording' ? recordings.hold(source.id, signal) : timelines.hold(source);
  const find = (list: TimedList<unknown>, at: number) => ({ index: Math.max(0, list.countUpTo(at) - 1) });
  const router = {
    open: os.open.handler(async ({ input, signal }) =>
      moments.open(momentsOf(await hold(input, signal)), signal),
    ),
    rows: os.rows.handler(({ input }) => moments.rows(input)),
    find: os.find.handler(({ input }) => find(moments.source(input.view), input.at)),
    picture: os.picture.handler(({ input }) => moments.source(input.view).timeline.picture(input)),
    story: os.story.handler(async ({ input: { view, which } }) => {
      const { timeline } = moments.source(view);
      const stories = await timeline.recentStories();
      const wanted = 'index' in which ? which.index : stories.findLastIndex(({ from }) => from <= which.at);
      const index = Math.max(0, Math.min(wanted, stories.length - 1));
      const story = stories[index];
      return story ? { story: timeline.withClients(story), index, of: stories.length } : null;
    }),
    lines: {
      open: os.lines.open.handler(async ({ input, signal }) =>
        lines.open(linesOf(await hold(input, signal)), signal),
      ),
      rows: os.lines.rows.handler(({ input }) => lines.rows(input)),
      find: os.lines.find.handler(({ input }) => find(lines.source(input.view), input.at)),
    },
    recordings: {
      watch: os.recordings.watch.handler(async ({ signal }) => serveLive(await recordings.list(), signal)),
      save: os.recordings.save.handler(({ input }) => recordings.save(input.connection, input.name)),
      import: os.recordings.import.handler(async ({ input, signal }) =>
        recordings.import(await takeUploads(input.files, sources.transfers), signal),
      ),
      remove: os.recordings.remove.handler(({ input }) => recordings.remove(input.id)),
    },
  };
  return {
    router,
    retain: (isThere) => timelines.retain(isThere),
  } satisfies Area<unknown>;
}
