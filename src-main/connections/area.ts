import type { ConnectionTest } from '@shared/contract/connections';
import { LiveValue } from '../base/live';
import type { Log } from '../base/log';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { EndpointTest } from './endpoint-test';
import { importConnections, previewImport } from './files/import';
import { exportText } from './files/quorate';
import type { RemoteConnections } from './remotes';

/** Registers the area of connections to clusters that run elsewhere. */
export function connectionsArea(
  { remotes, log }: { readonly remotes: RemoteConnections; readonly log: Log },
  os: Implementer['connections'],
) {
  const router = {
    watch: os.watch.handler(({ signal }) => serveLive(remotes.state, signal)),
    save: os.save.handler(async ({ input }) => ({ id: await remotes.save(input.id, input.draft) })),
    remove: os.remove.handler(({ input }) => remotes.remove(input.id)),
    open: os.open.handler(({ input, signal }) => {
      const opened = remotes.open(input.spec, input.like);
      return serveLive(new LiveValue({ kind: 'remote', id: opened.id } as const), signal, opened);
    }),
    test: os.test.handler(({ input: { id, draft }, signal }) =>
      untilDone(new EndpointTest(remotes.trialOf(id, draft), log), signal),
    ),
    keepPem: os.keepPem.handler(({ input: { name, content } }) => remotes.keepPem(name, content)),
  };
  return { router };
}

/** Registers the import and export of connections. */
export function connectionFilesArea(
  { remotes }: { readonly remotes: RemoteConnections },
  os: Implementer['connectionFiles'],
) {
  const saved = () => remotes.state.value.connections;
  const router = {
    preview: os.preview.handler(({ input }) => previewImport(input, saved())),
    import: os.import.handler(({ input }) => importConnections(input, input.chosen, remotes)),
    export: os.export.handler(({ input }) => ({
      text: exportText(saved().filter(({ id }) => input.ids.includes(id))),
    })),
  };
  return { router };
}

/** Yields a test's state as it changes, until the test is done; the test ends when its listener leaves. */
async function* untilDone(
  test: EndpointTest,
  signal: AbortSignal | undefined,
): AsyncGenerator<ConnectionTest, void, void> {
  try {
    for await (const state of serveLive(test.state, signal)) {
      yield state;
      if (state.done) return;
    }
  } finally {
    test.dispose();
  }
}
