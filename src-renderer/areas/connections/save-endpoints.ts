import type { RemoteConnection } from '@shared/contract/connections';
import { useRemotes } from '../../connection/remotes';

/** Gives a connection other endpoints, and keeps its other settings and its secrets. */
export async function saveEndpoints(connection: RemoteConnection, endpoints: readonly string[]): Promise<void> {
  const draft = { ...connection, endpoints: [...endpoints], password: null };
  const outcome = await useRemotes().save(connection.id, draft);
  if (!outcome.ok) throw outcome.error;
}
