import type { RemoteConnection } from '@shared/contract/connections';
import { useRemotes } from './remotes';

/** Gives a connection other endpoints, and keeps its other settings and its secrets. `sendSavedPassword`: the user has seen that the password goes there. */
export async function saveEndpoints(
  connection: RemoteConnection,
  endpoints: readonly string[],
  consent: { readonly sendSavedPassword?: true } = {},
): Promise<void> {
  const draft = { ...connection, ...consent, endpoints: [...endpoints], password: null };
  const outcome = await useRemotes().save(connection.id, draft);
  if (!outcome.ok) throw outcome.error;
}
