import { MAX_PATH } from '@shared/contract/keys';
import type { ConnectionSource, ExportRequest } from '@shared/contract/sources';
import { type EtcdctlCommand, type Recorder, recorded } from '../base/etcdctl/recorder';
import type { Jobs } from '../jobs/jobs';
import type { Values } from '../values/values';
import type { Sources } from './sources';
import { exportKeys } from './export-keys';
import { type Decode, secretsIn } from './export/secrets';

export interface ExportNeeds {
  readonly sources: Sources;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly values: Pick<Values, 'contents'>;
  readonly commands: Recorder;
}

/** Starts the job and returns its ID. */
export function startExport({ source, target, ...how }: ExportRequest, needs: ExportNeeds): string {
  const { sources, jobs, commands } = needs;
  const { connection } = source;
  const { id } = jobs.run({
    kind: 'exportKeys',
    about: { name: target.kind === 'path' ? target.path : target.name },
    connection,
    work: async (report) => {
      const path = target.kind === 'path' ? target.path : await sources.transfers.newPath();
      const opened = await sources.open(source, report.signal);
      report.step('reading', { revision: String(opened.revision) });
      const decode = decoderOf(source, needs, report.signal);
      const isSelection = source.selection !== undefined;
      const run = () => exportKeys({ ...how, source: opened, isSelection, path, decode }, report);
      // No one command reads a selection.
      const result = await (isSelection
        ? run()
        : recorded(commands, { connection, area: 'keys', command: getCommand(opened) }, run));
      if (target.kind === 'download') await sources.transfers.keep(id, { path, size: result.bytes });
      return result;
    },
  });
  return id;
}

/** See `findSecret` of the contract. */
export async function findSecret(source: ConnectionSource, needs: ExportNeeds, signal: AbortSignal) {
  const opened = await needs.sources.open(source, signal);
  for await (const page of opened.pages({ signal })) {
    const [first] = (await secretsIn(page, decoderOf(source, needs, signal), signal)).keys();
    if (first) return first.key.subarray(0, MAX_PATH);
  }
  return null;
}

function decoderOf({ connection }: ConnectionSource, { values }: ExportNeeds, signal: AbortSignal): Decode {
  return (entries) => values.contents(connection, entries, signal);
}

function getCommand({ prefix, revision }: { prefix: Uint8Array; revision: bigint }): EtcdctlCommand {
  return { words: ['get'], flags: ['--prefix', `--rev=${revision}`, '--write-out=json'], args: [prefix] };
}
