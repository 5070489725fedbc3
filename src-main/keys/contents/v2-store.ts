import { setMaxListeners } from 'node:events';
import * as http from 'node:http';
import { dialTarget } from '../../etcd/endpoint';
import { openSocket, type Reach } from '../../etcd/client/socket';

/** How etcd starts the listing of a v2 root that has children. No more than this is read. */
const WITH_CHILDREN = '{"action":"get","node":{"dir":true,"nodes":[';

/**
 * Whether an endpoint serves the v2 API and has keys in it. Sends no password; an endpoint that fails, or takes longer than
 * `limitMs`, counts as "no".
 */
export async function hasV2Keys(
  { endpoints, reach }: { readonly endpoints: readonly string[]; readonly reach: Reach },
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  setMaxListeners(0, signal);
  const starts = await Promise.all(
    endpoints.map((endpoint) => startOfRoot(endpoint, reach, limitMs, signal)),
  );
  return starts.some((start) => start.startsWith(WITH_CHILDREN));
}

async function startOfRoot(
  endpoint: string,
  reach: Reach,
  limitMs: number,
  signal: AbortSignal,
): Promise<string> {
  const target = dialTarget(endpoint);
  const socket = await openSocket(target, reach, 'http/1.1').catch(() => null);
  if (!socket) return '';
  const headers = { host: target.authority };
  const request = http.get({ path: '/v2/keys', headers, signal, createConnection: () => socket });
  const deadline = setTimeout(() => request.destroy(), limitMs);
  let start = '';
  request.on('response', (answer) =>
    answer.on('data', (part: Buffer) => {
      start += part.toString('latin1');
      if (start.length >= WITH_CHILDREN.length) request.destroy();
    }),
  );
  return new Promise<string>((resolve) => {
    request.on('error', () => resolve(start)).on('close', () => resolve(start));
  }).finally(() => clearTimeout(deadline));
}
