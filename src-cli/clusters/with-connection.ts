import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import type { Invocation } from '../frame/action';
import { askPassword } from './ask-password';
import { type Choice, chooseConnection, type Known } from './choose-connection';
import { readFlags } from './connection-flags';
import type { ConnectionOptions } from './connection-options';
import { clustersOf, connectionsOf, current } from './live';

/** Thrown by `work`, or for it, when only the user has the password. `connection` is as in `Reach`. */
export class PasswordNeeded extends Error {
  constructor(
    readonly user: string,
    readonly connection: string | null = null,
  ) {
    super('A password is needed.');
  }
}

/**
 * Connects to the saved connection or local cluster of that name. For null, it is the cluster that the options of
 * `addConnectionOptions` and etcdctl's variables mean. They never count for a name, which must not get another cluster's password.
 */
export type Reach = (name: string | null) => Promise<{ connection: ConnectionRef; choice: Choice }>;

/** Runs `work`, which connects to the clusters that it needs. Asks for a missing password, and holds no engine meanwhile. */
export async function withConnections<T>(
  { options, output, signal }: Invocation<ConnectionOptions>,
  work: (engine: EngineClient, reach: Reach) => Promise<T>,
  useEngine = withEngine,
): Promise<T> {
  const flags = readFlags(options, process.env);
  const passwords = new Map<string | null, string | null>([[null, flags.password]]);
  const attempt = async (engine: EngineClient) => {
    const known = await knownTo(engine, signal);
    const reached = new Map<string | null, Awaited<ReturnType<Reach>>>();
    return work(engine, async (name) => {
      const password = passwords.get(name) ?? null;
      const named = name === null ? options : { connection: name };
      const given = name === null ? flags : readFlags(named, {});
      const choice = chooseConnection(known, named, { ...given, password }, process.env);
      if (choice.ref === null && choice.user !== null && password === null)
        throw new PasswordNeeded(choice.user, name);
      const found = reached.get(name) ?? { connection: await connect(engine, choice), choice };
      reached.set(name, found);
      return found;
    });
  };
  for (;;) {
    try {
      return await useEngine(attempt);
    } catch (error) {
      if (!(error instanceof PasswordNeeded)) throw error;
      output.endProgress();
      const { user, connection } = error;
      passwords.set(connection, await askPassword(connection ? `${user}@${connection}` : user, signal));
    }
  }
}

/** As `withConnections`, for a command that needs only the cluster of its options. */
export function withConnection<T>(
  invocation: Invocation<ConnectionOptions>,
  work: (engine: EngineClient, connection: ConnectionRef, choice: Choice) => Promise<T>,
): Promise<T> {
  return withConnections(invocation, async (engine, reach) => {
    const { connection, choice } = await reach(null);
    return work(engine, connection, choice);
  });
}

export async function knownTo(engine: EngineClient, signal: AbortSignal): Promise<Known> {
  const [{ clusters }, { connections }] = await Promise.all([
    current(clustersOf(engine), signal),
    current(connectionsOf(engine), signal),
  ]);
  return { clusters, connections };
}

/** The engine's own connection, or an unsaved one that lasts as long as the command is connected, so that it can still cancel its job. */
export async function connect(engine: EngineClient, choice: Choice): Promise<ConnectionRef> {
  const { ref, endpoints, tls, roundTripMs, user, password } = choice;
  if (ref) return ref;
  const spec = {
    endpoints: [...endpoints],
    tls,
    user: user === null ? null : { name: user, password: password ?? '' },
    ...(roundTripMs !== undefined && { roundTripMs }),
  };
  const opened = await (await engine.connections.open({ spec })).next();
  if (opened.done) throw new Error('The connection ended before it opened.');
  return opened.value;
}
