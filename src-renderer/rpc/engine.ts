import { createORPCClient } from '@orpc/client';
import type { ContractRouterClient } from '@orpc/contract';
import type { contract } from '@shared/contract/contract';
import { confirming } from './confirmation';
import { EngineConnection } from './connection';
import { connect } from './transport';
import type { Sender } from './wire';

export type Engine = ContractRouterClient<typeof contract, Sender['context']>;

/** The page's only connection. Areas use `engine` and `transportState` below. */
export const connection = new EngineConnection(connect);

/**
 * The engine, by its contract: `await engine.local.create(input, { signal })`. The object stays the same
 * across reconnects. A call throws a failure that `failureOf` understands, `TransportLost` when the transport broke, or
 * an error with a bug's detail.
 */
export const engine: Engine = createORPCClient(confirming(connection));

/** Whether the engine answers. The window shows `lost` to the user; the page reconnects by itself when it can. */
export const transportState = connection.state;

/**
 * Why the transport is lost. Reconnecting does not fix `unauthorized`: the user must open the page at its new address.
 */
export const transportTrouble = connection.trouble;

/** Whether the transport is so slow that the window is seconds behind the engine. */
export const isTransportSlow = connection.isSlow;

/** Connects again at once while the transport is lost. */
export const retryTransport = (): void => connection.retry();

/** The engine that answers (host, version, data folder); null before the first answer. */
export const engineInfo = connection.info;
