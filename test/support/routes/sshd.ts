import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import type { RouteSettings, SshHost } from '@shared/contract/routes';
import { freePorts } from '../ports';
import { type ServerProcess, startServer } from './server-process';

/** Makes a key pair at `path` and `path.pub`, and returns the public line. */
export function makeKey(path: string, { type = 'ed25519', passphrase = '' } = {}): string {
  for (const file of [path, `${path}.pub`]) rmSync(file, { force: true });
  execFileSync('ssh-keygen', ['-q', '-t', type, '-a', '1', '-C', 'test', '-N', passphrase, '-f', path]);
  return readFileSync(`${path}.pub`, 'utf8');
}

export interface SshdOptions {
  /** Further lines of its configuration, which win over the usual ones. Example: `SetEnv PATH=…`. */
  readonly config?: readonly string[];
}

/** OpenSSH's server on a loopback port. It lets the current user in with `keyFile`. */
export class TestSshd {
  readonly folder = mkdtempSync(join(tmpdir(), 'sshd-'));
  readonly user = userInfo().username;
  readonly keyFile = join(this.folder, 'id');
  readonly port: number;
  #process: ServerProcess | null = null;

  private constructor(port: number, config: readonly string[]) {
    this.port = port;
    this.authorize(makeKey(this.keyFile));
    makeKey(this.#file('host'));
    makeKey(this.#file('host-ecdsa'), { type: 'ecdsa' });
    const lines = [
      ...config,
      ...[
        `ListenAddress 127.0.0.1:${port}`,
        'PidFile none',
        'StrictModes no',
        'UsePAM no',
        'LogLevel VERBOSE',
      ],
      ...[`HostKey ${this.#file('host')}`, `HostKey ${this.#file('host-ecdsa')}`],
      ...[`AuthorizedKeysFile ${this.#file('authorized')}`, 'PermitRootLogin prohibit-password'],
      ...['PasswordAuthentication no', 'KbdInteractiveAuthentication no', 'PermitUserRC no'],
    ];
    writeFileSync(this.#file('config'), lines.join('\n'));
  }

  static async start({ config = [] }: SshdOptions = {}): Promise<TestSshd> {
    // As root, sshd needs this empty folder, which the system's service makes when it starts.
    if (process.platform === 'linux' && process.getuid?.() === 0)
      mkdirSync('/run/sshd', { recursive: true, mode: 0o755 });
    const [port = 0] = await freePorts(1);
    const sshd = new TestSshd(port, config);
    await sshd.resume();
    return sshd;
  }

  /** Its settings as a host of a route. */
  get host(): SshHost {
    return { host: '127.0.0.1', port: this.port, user: this.user, signIn: 'key', keyFile: this.keyFile };
  }

  /** A route through this host alone. */
  get route(): Extract<RouteSettings, { kind: 'ssh' }> {
    return { kind: 'ssh', server: this.host, jumps: [] };
  }

  /** As `ssh-keygen -l` prints it. */
  get fingerprint(): string {
    return (
      execFileSync('ssh-keygen', ['-l', '-f', this.#file('host.pub')], { encoding: 'utf8' }).split(' ')[1] ??
      ''
    );
  }

  /** What it has logged since its last start. */
  get log(): string {
    return this.#process?.output() ?? '';
  }

  /** Adds one of its keys to the `known_hosts` in `folder`, such as a data folder or a `.ssh`. */
  trustIn(folder: string, key: 'host' | 'host-ecdsa' = 'host'): void {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const line = `[127.0.0.1]:${this.port} ${readFileSync(this.#file(`${key}.pub`), 'utf8')}`;
    writeFileSync(join(folder, 'known_hosts'), line, { flag: 'a', mode: 0o600 });
  }

  /** Lets another key in. */
  authorize(publicLine: string): void {
    writeFileSync(this.#file('authorized'), publicLine, { flag: 'a' });
  }

  /** Kills the processes of all open connections. It goes on listening. */
  dropConnections(): void {
    if (!this.#process) return;
    const table = execFileSync('ps', ['-A', '-o', 'pid=,ppid='], { encoding: 'utf8' });
    const rows = table.split('\n').map((row) => row.trim().split(/\s+/).map(Number));
    const below = (parent: number): number[] =>
      rows.flatMap(([pid = 0, ppid]) => (ppid === parent ? [pid, ...below(pid)] : []));
    for (const pid of below(this.#process.pid)) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // It has ended with its parent.
      }
    }
  }

  /** Ends it with all its connections, until `resume`. */
  async stop(): Promise<void> {
    // No new connection may slip in between.
    if (this.#process) process.kill(this.#process.pid, 'SIGSTOP');
    this.dropConnections();
    await this.#process?.dispose();
    this.#process = null;
  }

  async resume(): Promise<void> {
    const args = ['-D', '-e', '-f', this.#file('config')];
    this.#process = await startServer('/usr/sbin/sshd', args, (output) =>
      output.includes('Server listening'),
    );
  }

  /** Restarts it with new keys. */
  async changeHostKey(): Promise<void> {
    await this.stop();
    makeKey(this.#file('host'));
    makeKey(this.#file('host-ecdsa'), { type: 'ecdsa' });
    await this.resume();
  }

  async dispose(): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  #file(name: string): string {
    return join(this.folder, name);
  }
}
