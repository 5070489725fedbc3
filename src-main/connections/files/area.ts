import type { Implementer } from '../../rpc/implementer';
import type { RemoteConnections } from '../remotes';
import { importConnections, previewImport } from './import';
import { exportText } from './quorate';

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
