import { join } from 'node:path';
import { createORPCClient, ORPCError } from '@orpc/client';
import { RPCLink } from '@orpc/client/message-port';
import type { ContractRouterClient } from '@orpc/contract';
import { type Confirmable, confirmationHeader } from '@shared/contract/base/writes';
import type { contract } from '@shared/contract/contract';
import { version } from '../../package.json';
import { dataFolderPath } from '../base/files/data-folder-path';
import { RUN_VARIABLE } from '../base/programs/run-variable';
import { texts } from '../base/texts';
import { wire } from '../rpc/wire';
import { askToHandOver, dialHost, type HostConnection } from './dial';
import type { MessageSocket, Role } from './protocol';
import { EngineUnavailable } from './unavailable';

// Every command loads this file, so it takes only the contract's types, and nothing of the engine.

export type EngineClient = ContractRouterClient<typeof contract, Confirmable>;

export interface ClientOptions {
  /** By default the user's data folder, or under `quorate run` that of its cluster. */
  readonly dataFolder?: string;
  /** The `out` folder, which has the background host. */
  readonly build?: string;
  /** How long to wait for an engine. Milliseconds. */
  readonly waitMs?: number;
}

/** Enough for one engine to end and the next one to start, on a busy machine. */
const WAIT_MS = 20_000;

/**
 * Runs `work` with the data folder's engine. Starts the background host when no host serves. A window that opens meanwhile
 * waits for `work`, so do not wait for the user in it. Throws what `work` throws, and `EngineUnavailable`.
 */
export async function withEngine<T>(
  work: (engine: EngineClient) => Promise<T>,
  options: ClientOptions = {},
): Promise<T> {
  const done = await attempt(await connectToOwnVersion('command', options, true), work);
  if (!done) throw new EngineUnavailable(texts.control.lost);
  return done.result;
}

/**
 * As `withEngine`, for work that lasts until the user ends it. No window waits for it. When the engine goes away, `work`
 * runs again with the next one.
 */
export async function followEngine<T>(
  work: (engine: EngineClient) => Promise<T>,
  options: ClientOptions = {},
): Promise<T> {
  // Followers of two versions would otherwise replace each other's engine for ever.
  for (let isFirst = true; ; isFirst = false) {
    const done = await attempt(await connectToOwnVersion('follower', options, isFirst), work);
    if (done) return done.result;
  }
}

/** The engine at the other end of `socket`. Once that has closed, calls throw `EngineUnavailable` with the text `lost`. */
export function clientOn(socket: MessageSocket, lost: string): EngineClient {
  const refuseWhenClosed = async <R>({ next }: { next: () => Promise<R> }) => {
    // oRPC would wait for ever for the answer to a call that starts after the close.
    if (!socket.isOpen) throw new EngineUnavailable(lost);
    return next().catch((error: unknown) => {
      throw socket.isOpen || error instanceof ORPCError ? error : new EngineUnavailable(lost);
    });
  };
  const link = new RPCLink<Confirmable>({
    ...wire,
    port: socket,
    headers: ({ context }) => confirmationHeader(context),
    interceptors: [refuseWhenClosed],
  });
  return createORPCClient(link);
}

/** Null when the engine went away before `work` was done. */
async function attempt<T>(socket: MessageSocket, work: (engine: EngineClient) => Promise<T>) {
  try {
    return { result: await work(clientOn(socket, texts.control.lost)) };
  } catch (error) {
    if (socket.isOpen || error instanceof ORPCError) throw error;
    return null;
  } finally {
    socket.close();
  }
}

/** The contract can differ between versions. A background host of another version is replaced, if `mayReplace`. */
async function connectToOwnVersion(role: Role, options: ClientOptions, mayReplace: boolean) {
  const {
    dataFolder = process.env[RUN_VARIABLE] || dataFolderPath(),
    build = join(__dirname, '..'),
    waitMs = WAIT_MS,
  } = options;
  const deadline = AbortSignal.timeout(waitMs);
  const connect = async (): Promise<HostConnection> =>
    (await dialHost(dataFolder, role, deadline)) ??
    (await import('./start-background')).startAndDial({ dataFolder, build }, role, deadline);
  for (;;) {
    const { socket, greeting } = await connect();
    if (greeting.version === version) return socket;
    socket.close();
    const isReplaced = mayReplace && greeting.host === 'background';
    if (isReplaced) await askToHandOver(dataFolder, deadline);
    if (!isReplaced || deadline.aborted)
      throw new EngineUnavailable(texts.control.otherVersion(greeting, version));
  }
}
