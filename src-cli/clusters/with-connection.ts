import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import type { Invocation } from '../frame/action';
import { askPassword } from './ask-password';
import { type Choice, chooseConnection, type Known } from './choose-connection';
import { readFlags } from './connection-flags';
import type { ConnectionOptions } from './connection-options';
import { clustersOf, connectionsOf, current } from './live';

/** Thrown by `work`, or for it, when only the user has the password. */
export class PasswordNeeded extends Error {
  constructor(readonly user: string) {
    super('A password is needed.');
  }
}

/**
 * Runs `work` with a connection to the cluster that the options of `addConnectionOptions` and etcdctl's variables mean.
 * Asks for a missing password, and holds no engine meanwhile.
 */
export async function withConnection<T>(
  { options, output, signal }: Invocation<ConnectionOptions>,
  work: (engine: EngineClient, connection: ConnectionRef, choice: Choice) => Promise<T>,
): Promise<T> {
  const flags = readFlags(options, process.env);
  const attempt = (password: string | null) =>
    withEngine(async (engine) => {
      const known = await knownTo(engine, signal);
      const choice = chooseConnection(known, options, { ...flags, password }, process.env);
      if (choice.ref === null && choice.user !== null && password === null)
        throw new PasswordNeeded(choice.user);
      return work(engine, await connect(engine, choice, signal), choice);
    });
  try {
    return await attempt(flags.password);
  } catch (error) {
    if (!(error instanceof PasswordNeeded)) throw error;
    output.endProgress();
    return attempt(await askPassword(error.user, signal));
  }
}

export async function knownTo(engine: EngineClient, signal: AbortSignal): Promise<Known> {
  const [{ clusters }, { connections }] = await Promise.all([
    current(clustersOf(engine), signal),
    current(connectionsOf(engine), signal),
  ]);
  return { clusters, connections };
}

/** The engine's own connection, or an unsaved one that lasts as long as the command is connected. */
export async function connect(
  engine: EngineClient,
  choice: Choice,
  signal: AbortSignal,
): Promise<ConnectionRef> {
  const { ref, endpoints, tls, roundTripMs, user, password } = choice;
  if (ref) return ref;
  const spec = {
    endpoints: [...endpoints],
    tls,
    user: user === null ? null : { name: user, password: password ?? '' },
    ...(roundTripMs !== undefined && { roundTripMs }),
  };
  const opened = await (await engine.connections.open({ spec }, { signal })).next();
  if (opened.done) throw new Error('The connection ended before it opened.');
  return opened.value;
}
