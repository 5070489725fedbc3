import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSecrets } from '@shared/contract/connections';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import type { Invocation } from '../frame/action';
import { askPassword, askSecret } from './ask-password';
import { type Choice, chooseConnection, type Known } from './choose-connection';
import { readFlags } from './connection-flags';
import type { ConnectionOptions } from './connection-options';
import { clustersOf, connectionsOf, current } from './live';
import { missingPassword, SecretNeeded, secretThatFixes } from './missing-secrets';
import { projectHere } from './project';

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

/** Runs `work`, which connects to the clusters that it needs. Asks for missing secrets, and holds no engine meanwhile. */
export async function withConnections<T>(
  { options, output, signal }: Invocation<ConnectionOptions>,
  work: (engine: EngineClient, reach: Reach) => Promise<T>,
  useEngine = withEngine,
): Promise<T> {
  const flags = readFlags(options, process.env);
  const passwords = new Map<string | null, string | null>([[null, flags.password]]);
  /** Those that the user has typed, by the name of their connection. */
  const secrets = new Map<string, ConnectionSecrets>();
  const secretsOf = (choice: Choice) => secrets.get(choice.name) ?? {};
  const attempt = async (engine: EngineClient) => {
    const known = await knownTo(engine, signal);
    const reached = new Map<string | null, Awaited<ReturnType<Reach>>>();
    const choices: Choice[] = [];
    const reach: Reach = async (name) => {
      const password = passwords.get(name) ?? null;
      const named = name === null ? options : { connection: name };
      const given = name === null ? flags : readFlags(named, {});
      const choice = chooseConnection(known, named, { ...given, password }, process.env);
      const missing = missingPassword(choice, secretsOf(choice));
      if (missing) throw missing;
      // The engine's own connection knows no typed secret, and a copy of it does not get the saved etcd password.
      const isCopy = choice.ref === null || secrets.has(choice.name);
      if (isCopy && choice.user !== null && password === null) throw new PasswordNeeded(choice.user, name);
      choices.push(choice);
      const found = reached.get(name) ?? {
        connection: await connect(engine, isCopy ? { ...choice, ref: null } : choice, secretsOf(choice)),
        choice,
      };
      reached.set(name, found);
      return found;
    };
    try {
      return await work(engine, reach);
    } catch (error) {
      throw choices.map((choice) => secretThatFixes(error, choice, secretsOf(choice))).find(Boolean) ?? error;
    }
  };
  for (;;) {
    try {
      return await useEngine(attempt);
    } catch (error) {
      if (!(error instanceof PasswordNeeded || error instanceof SecretNeeded)) throw error;
      output.endProgress();
      if (error instanceof SecretNeeded) {
        const { choice, secret, what } = error;
        secrets.set(choice.name, { ...secretsOf(choice), [secret]: await askSecret(what, signal) });
        continue;
      }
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
  const [{ clusters }, { connections }, project] = await Promise.all([
    current(clustersOf(engine), signal),
    current(connectionsOf(engine), signal),
    projectHere(engine),
  ]);
  return { clusters, connections, project };
}

/** The engine's own connection, or an unsaved one that lasts as long as the command is connected, so that it can still cancel its job. */
export async function connect(
  engine: EngineClient,
  choice: Choice,
  secrets: ConnectionSecrets = {},
): Promise<ConnectionRef> {
  const { ref, endpoints, tls, roundTripMs, namespace, route, saved, user, password } = choice;
  if (ref) return ref;
  const spec = {
    endpoints: [...endpoints],
    tls,
    namespace,
    route,
    secrets,
    user: user === null ? null : { name: user, password: password ?? '' },
    ...(roundTripMs !== undefined && { roundTripMs }),
    ...(saved?.metricsUrls && { metricsUrls: saved.metricsUrls }),
  };
  const opened = await (await engine.connections.open({ spec, ...(saved && { like: saved.id }) })).next();
  if (opened.done) throw new Error('The connection ended before it opened.');
  return opened.value;
}
