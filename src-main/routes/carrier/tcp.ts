import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { reasonOfSystemError } from '../../base/connection-reason';
import { errorText, Failure, isFailure, systemErrorCode } from '../../base/failure';
import { lookup } from '../../etcd/client/dials/lookups';
import { inTime, tooSlow } from './carrier';

/** Connects to the first hop of a route, which failures call `hop`. Fails with ROUTE_UNREACHABLE or CANCELLED. */
export async function connectToHop(
  { host, port }: { readonly host: string; readonly port: number },
  hop: string,
  signal: AbortSignal,
): Promise<Socket> {
  const socket = connect({ host, port, lookup, noDelay: true }).on('error', () => undefined);
  try {
    await inTime(once(socket, 'connect'), signal, () => tooSlow(hop));
    return socket;
  } catch (error) {
    socket.destroy();
    if (isFailure(error)) throw error;
    const reason = reasonOfSystemError(systemErrorCode(error) ?? '') ?? {
      kind: 'said',
      detail: errorText(error),
    };
    throw new Failure('ROUTE_UNREACHABLE', { hop, reason });
  }
}
