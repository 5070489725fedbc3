import type { WatchRow } from '@shared/contract/watch';
import type { HostCapabilities } from '../base/host/capabilities';
import type { Log } from '../base/log';
import type { Recorder } from '../base/etcdctl/recorder';
import type { Connections } from '../connections/connections';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import type { DecodingValues } from './log/decoder';
import { EventView } from './log/event-view';
import { eventOf } from './log/rows';
import { undoEditsOf } from './log/undo-edits';
import { createFile } from './readers/new-file';
import { holdsSecrets } from './readers/secrets';
import { summaries } from './readers/summary';
import { SavedWatches } from './saved-watches';
import { sessionSource } from './session-feed';
import { Watches } from './watches';

export function watchRouter(os: Implementer['watch'], watches: Watches) {
  const views = new ListViews<WatchRow>();
  return {
    state: os.state.handler(({ input, signal }) => serveLive(watches.state(input.connection), signal)),
    start: os.start.handler(async ({ input: { connection, range, from, options }, signal }) => ({
      watch: await watches.start(connection, range, from, signal, options),
    })),
    stop: os.stop.handler(({ input }) => watches.stop(input.watch)),
    pause: os.pause.handler(({ input }) => watches.get(input.watch).pause(input.paused)),
    retry: os.retry.handler(({ input }) => watches.get(input.watch).retry()),
    clear: os.clear.handler(({ input }) => watches.get(input.watch).clear()),
    log: {
      open: os.log.open.handler(({ input, signal }) => {
        const { log, decoder } = watches.get(input.watch);
        return views.open(new EventView(log, input, decoder), signal);
      }),
      rows: os.log.rows.handler(({ input }) => views.rows(input)),
    },
    event: os.event.handler(({ input: { watch, seq } }) => {
      const entry = watches.get(watch).log.entry(seq);
      return entry && eventOf(seq, entry);
    }),
    previews: os.previews.handler(({ input, signal }) => watches.previews(input.watch, input.seq, signal)),
    undoEdits: os.undoEdits.handler(({ input: { watch, seq } }) => {
      const { log, info } = watches.get(watch);
      return undoEditsOf(log, info, seq);
    }),
    summary: os.summary.handler(({ input, signal }) =>
      summaries(watches.get(input.watch), input.filter, signal),
    ),
    startFile: os.startFile.handler(async ({ input: { watch, folder, ...wanted } }) => {
      const { files } = watches.get(watch);
      const file = await createFile(folder);
      await files.start({ ...file, ...wanted });
      return { path: file.path };
    }),
    holdsSecrets: os.holdsSecrets.handler(({ input, signal }) =>
      holdsSecrets(watches.get(input.watch), input.filter, signal),
    ),
    stopFile: os.stopFile.handler(({ input }) => watches.get(input.watch).files.stop(input.purpose)),
    dismissFile: os.dismissFile.handler(({ input }) => watches.get(input.watch).files.dismiss(input.purpose)),
    alerts: os.alerts.handler(({ signal }) => serveLive(watches.alerts(), signal)),
    setAlert: os.setAlert.handler(({ input }) => watches.setAlert(input.watch, input.alert, input.rule)),
    removeAlert: os.removeAlert.handler(({ input }) => watches.removeAlert(input.watch, input.alert)),
  };
}

interface Needs {
  readonly connections: Pick<Connections, 'client' | 'has'>;
  readonly dataFolder: string;
  readonly commands: Recorder;
  readonly values: DecodingValues;
  readonly host: Pick<HostCapabilities, 'kind' | 'terminal'>;
  readonly log: Log;
}

/** Registers the area of each connection's live watches. */
export function watchArea(
  { connections, commands, values, dataFolder, host, log }: Needs,
  os: Implementer['watch'],
) {
  const watches = new Watches({
    source: (ref) => sessionSource(connections.client(ref), log),
    recorder: commands,
    values,
    // A command must not open the user's watches: nobody would see their events and alerts.
    ...(host.kind !== 'background' && { saved: new SavedWatches(dataFolder, log) }),
    runsCommands: host.terminal,
  });
  watches.restore((connection) => connections.has(connection));
  return {
    router: watchRouter(os, watches),
    retain: (isThere) => watches.retain(isThere),
    dispose: () => watches.dispose(),
  } satisfies Area<unknown>;
}
