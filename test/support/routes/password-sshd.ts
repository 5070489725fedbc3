import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import ssh2, { type Connection } from 'ssh2';
import type { SshHost } from '@shared/contract/routes';
import { freePorts } from '../ports';

type Method = 'password' | 'keyboard-interactive';

/** An SSH server for the user `ann`. OpenSSH's own checks passwords only against the system's accounts. */
export async function startPasswordSshd(password: string, method: Method = 'password') {
  const [port = 0] = await freePorts(1);
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  /** The passwords that it has received. */
  const received: string[] = [];
  const hostKeys = [privateKey.export({ type: 'sec1', format: 'pem' })];
  const ssh = new ssh2.Server({ hostKeys }, (client) => {
    client.on('authentication', (context) => {
      const check = (given = '') => {
        received.push(given);
        if (context.username === 'ann' && given === password) context.accept();
        else context.reject([method]);
      };
      if (context.method === 'password' && method === 'password') check(context.password);
      else if (context.method === 'keyboard-interactive' && method === context.method)
        context.prompt({ prompt: 'Password: ', echo: false }, (answers) => check(answers[0]));
      else context.reject([method]);
    });
    forward(client.on('error', () => undefined));
  });
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    ssh.injectSocket(socket);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const host: SshHost = { host: '127.0.0.1', port, user: 'ann', signIn: 'password', keyFile: null };
  const dispose = async () => {
    for (const socket of sockets) socket.destroy();
    await once(server.close(), 'close');
  };
  return { host, received, dispose };
}

function forward(client: Connection): void {
  client.on('tcpip', (accept, reject, { destPort }) => {
    const far = connect(destPort, '127.0.0.1').once('error', reject);
    client.once('close', () => far.destroy());
    far.once('connect', () => {
      far.off('error', reject).on('error', () => undefined);
      far.pipe(accept()).pipe(far);
    });
  });
}
