import { rmdir, unlink } from 'node:fs';
import { dirname } from 'node:path';
import { failureOf } from '../../base/failure';
import { GrpcServer } from '../../etcd/server/grpc-server';
import { serveDatabase } from './calls/serve';
import type { ReaderMessage, SnapshotFacts } from './messages';
import { openDatabase } from './store/database';

/* The process that serves one file: see `openSnapshot`. Its arguments are the file and the socket. */

function tell(message: ReaderMessage): void {
  process.send?.(message, () => undefined);
}

async function serve(file: string, socket: string): Promise<SnapshotFacts> {
  let told = 0;
  const database = await openDatabase(file, (fraction) => {
    if (fraction - told >= 0.01) tell({ kind: 'progress', fraction: (told = fraction) });
  });
  const server = new GrpcServer(() => {
    // The index no longer fits the file, so values would be wrong.
    if (database.hasChanged()) process.exit(1);
  });
  serveDatabase(server, database);
  await server.listen(socket);
  const { store, size, version, hasChecksum } = database;
  return {
    revision: BigInt(store.revision),
    compactedRevision: BigInt(store.compacted),
    keys: store.listing(store.revision).length,
    size,
    version,
    hasChecksum,
  };
}

const [file = '', socket = ''] = process.argv.slice(2);
process.on('disconnect', () => {
  // An engine that was killed has left the socket's folder behind.
  unlink(socket, () => rmdir(dirname(socket), () => process.exit()));
});
serve(file, socket).then(
  (facts) => tell({ kind: 'open', facts }),
  (error: unknown) => tell({ kind: 'failed', failure: failureOf(error) }),
);
