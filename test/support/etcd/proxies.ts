import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePorts } from '../ports';
import { cleanEnv } from './clean-env';

/**
 * Runs one of etcd's own proxies in front of `endpoints` until the test ends, and returns its `host:port`, where it listens a
 * moment later. The gateway leads each connection to the next member in turn.
 */
export async function startProxy(
  folder: string,
  kind: 'gateway' | 'grpc-proxy',
  endpoints: readonly string[],
): Promise<string> {
  const address = `127.0.0.1:${(await freePorts(1)).join()}`;
  const flags = [`--endpoints=${endpoints.join()}`, `--listen-addr=${address}`];
  // On 3.5 and 3.6, the gRPC proxy exits after 5 s unless it reaches itself at the address that it advertises.
  if (kind === 'grpc-proxy') flags.push(`--advertise-client-url=${address}`);
  const proxy = spawn(join(folder, 'etcd'), [kind, 'start', ...flags], { env: cleanEnv(), stdio: 'ignore' });
  const ended = once(proxy, 'exit');
  onTestFinished(async () => {
    proxy.kill('SIGKILL');
    await ended;
  });
  return address;
}
