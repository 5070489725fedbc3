import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { proxySecret } from '@shared/contract/route-secrets';
import { freePorts } from '../ports';
import { startServer } from './server-process';
import { answers } from './echo';

interface Login {
  readonly user: string;
  readonly password: string;
}

/** Runs microsocks or Tinyproxy on a loopback port. `route` and `secrets` lead through it. */
export async function startRouteProxy(kind: 'socks5' | 'http-proxy', login?: Login) {
  const [port = 0] = await freePorts(1);
  const route = { kind, host: '127.0.0.1', port, user: login?.user ?? '' };
  const server = await (kind === 'socks5' ? startSocks(port, login) : startHttpProxy(port, login));
  const secret = proxySecret(route);
  const secrets: Record<string, string> = secret && login ? { [secret.name]: login.password } : {};
  return { ...server, route, secrets };
}

function startSocks(port: number, login?: Login) {
  const args = [
    '-i',
    '127.0.0.1',
    '-p',
    String(port),
    ...(login ? ['-u', login.user, '-P', login.password] : []),
  ];
  return startServer('microsocks', args, () => answers(port));
}

async function startHttpProxy(port: number, login?: Login) {
  const folder = mkdtempSync(join(tmpdir(), 'tinyproxy-'));
  const lines = [
    'Listen 127.0.0.1',
    `Port ${port}`,
    ...(login ? [`BasicAuth ${login.user} ${login.password}`] : []),
  ];
  writeFileSync(join(folder, 'config'), `${lines.join('\n')}\n`);
  try {
    return await startServer('tinyproxy', ['-d', '-c', join(folder, 'config')], () => answers(port));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
