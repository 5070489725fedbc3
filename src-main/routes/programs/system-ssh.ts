import { existsSync, rmSync } from 'node:fs';
import type { Duplex } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { Address } from '@shared/contract/connections';
import type { HopReport, RouteSettings } from '@shared/contract/routes';
import { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import type { Environment } from '../../base/programs/user-environment';
import {
  type Carrier,
  collected,
  inTime,
  singleHop,
  streamOf,
  tooSlow,
  unlessAborted,
} from '../carrier/carrier';
import { Reconnecting, type Session } from '../carrier/reconnecting';
import { RetryGate } from '../carrier/retry-gate';
import { addressText, type ExecOptions, type ExecResult } from '../carrier/route';
import { SocketFolder } from '../carrier/socket-folder';
import { RouteProgram } from './route-program';

type Settings = Extract<RouteSettings, { kind: 'system-ssh' }>;

/** A sign-in that further `ssh` processes use by way of `options`. `master` is null unless Quorate runs it. */
interface SignIn extends Session {
  readonly options: readonly string[];
  readonly master: RouteProgram | null;
}

/** They override what a host's configuration does for an interactive session. */
const OPTIONS = [
  ...['BatchMode=yes', 'ClearAllForwardings=yes', 'ForwardAgent=no', 'ForwardX11=no', 'RequestTTY=no'],
  ...['RemoteCommand=none', 'PermitLocalCommand=no', 'ControlPersist=no', 'ServerAliveInterval=10'],
];
/** ssh's exit code for a failure of its own. */
const SSH_FAILED = 255;
/** What `ssh -W` logs once the far end has accepted: by itself, and through a master. */
const FORWARDING = /channel \d+: open confirm|master session id/;
const NOT_FORWARDING = /open failed: (.*?)(?= channel \d| stdio forwarding|$)|open refused by peer/;

/** The system's `ssh`: one process that signs in, and one `ssh -W` for each connection. */
export class SystemSshCarrier implements Carrier {
  readonly #destination: readonly string[];
  readonly #environment: Environment;
  readonly #folder = new SocketFolder();
  readonly #hop: string;
  readonly #gate = new RetryGate();
  readonly #signIn = new Reconnecting((signal) => this.#open(signal));
  readonly #programs = new Set<RouteProgram>();

  constructor({ host, port, user }: Settings, environment: Environment) {
    this.#hop = user === '' ? host : `${user}@${host}`;
    this.#destination = [...(port === null ? [] : ['-p', String(port)]), '--', this.#hop];
    this.#environment = environment;
  }

  async dial(target: Address, signal: AbortSignal): Promise<Duplex> {
    const signIn = await this.#signIn.get(signal);
    const name = addressText(target);
    const ssh = this.#start([...signIn.options, '-o', 'LogLevel=DEBUG2', '-W', name]);
    // The stream reads from the start, because Node discards the unread output of a process that has ended.
    const stream = streamOf(ssh.stdout, ssh.stdin, () => undefined);
    try {
      await inTime(ssh.reaches(ssh.says(FORWARDING)), signal, () => tooSlow(name));
      if (stream.destroyed) await ssh.dispose();
      return stream.once('close', () => void ssh.dispose());
    } catch (error) {
      stream.destroy();
      await ssh.dispose();
      const refusal = this.#refusal(ssh, signIn, name);
      // A master that is not ours may have ended, and only a new sign-in finds that out.
      if (!refusal && !signIn.master && !signal.aborted) await signIn.dispose();
      throw refusal ?? error;
    }
  }

  async exec(command: string, { input, signal }: ExecOptions): Promise<ExecResult> {
    const ssh = this.#start((await this.#signIn.get(signal)).options, command);
    const [stdout, stderr] = [collected(ssh.stdout), collected(ssh.stderr)];
    ssh.stdin.end(input);
    try {
      const read = finished(ssh.stdout).catch(() => undefined);
      const [code] = await unlessAborted(Promise.all([ssh.ended, read]), signal);
      if (code === SSH_FAILED) throw ssh.failure();
      return { code, stdout: stdout(), stderr: stderr().toString() };
    } finally {
      await ssh.dispose();
    }
  }

  hops(_target: Address, signal: AbortSignal): Promise<HopReport[]> {
    this.#gate.reset();
    return singleHop({ kind: 'system-ssh', name: this.#hop }, () => this.#signIn.get(signal));
  }

  rest(): Promise<void> {
    return this.#signIn.rest();
  }

  async dispose(): Promise<void> {
    await this.#signIn.dispose();
    await Promise.all([...this.#programs].map((program) => program.dispose()));
    this.#folder.dispose();
  }

  #start(options: readonly string[], ...command: string[]): RouteProgram {
    const args = [
      ...options,
      ...OPTIONS.flatMap((option) => ['-o', option]),
      ...this.#destination,
      ...command,
    ];
    const shown = this.#destination.filter((word) => word !== '--');
    const ssh = new RouteProgram('ssh', args, { environment: this.#environment, shown });
    this.#programs.add(ssh);
    void ssh.ended.then(() => this.#programs.delete(ssh));
    return ssh;
  }

  #open(signal: AbortSignal): Promise<SignIn> {
    return this.#gate.pass(async () => {
      // ssh for Windows has no masters, so each connection signs in by itself.
      if (process.platform === 'win32') await this.#run([], signal, 'exit');
      // A master that the user has opened in a terminal spares a second factor, which this ssh cannot ask for.
      else if (!(await this.#hasUsersMaster(signal))) return this.#startMaster(signal);
      const signIn = {
        options: ['-o', 'ControlMaster=no'],
        master: null,
        isOpen: true,
        dispose: () => void (signIn.isOpen = false),
      };
      return signIn;
    });
  }

  #hasUsersMaster(signal: AbortSignal): Promise<boolean> {
    return this.#run(['-O', 'check'], signal).then(
      (code) => code === 0,
      () => false,
    );
  }

  async #run(options: readonly string[], signal: AbortSignal, ...command: string[]): Promise<number> {
    const ssh = this.#start(options, ...command);
    ssh.stdin.end();
    ssh.stdout.resume();
    try {
      const code = await inTime(ssh.ended, signal, () => tooSlow(this.#hop));
      if (code === null || code === SSH_FAILED) throw ssh.failure();
      return code;
    } finally {
      await ssh.dispose();
    }
  }

  async #startMaster(signal: AbortSignal): Promise<SignIn> {
    const socket = this.#folder.pathOf('ssh');
    rmSync(socket, { force: true });
    const master = this.#start(['-N', '-S', socket, '-o', 'ControlMaster=yes', '-o', 'LogLevel=INFO']);
    master.stdout.resume();
    // A master opens its socket once it has signed in.
    const signedIn = async () => {
      while (master.isOpen && !existsSync(socket)) await pause(20);
      if (!master.isOpen) await master.ended.then(() => Promise.reject(master.failure()));
    };
    try {
      await inTime(signedIn(), signal, () => tooSlow(this.#hop));
      return Object.assign(master, { master, options: ['-S', socket, '-o', 'ControlMaster=no'] });
    } catch (error) {
      await master.dispose();
      throw error;
    }
  }

  /** The failure if the host would not forward. Only a master hears the reason. */
  #refusal(ssh: RouteProgram, { master }: SignIn, target: string): Failure | null {
    const own = NOT_FORWARDING.exec(ssh.said);
    if (!own) return null;
    const detail = own[1] ?? /.*open failed: (.*)/.exec(master?.said ?? '')?.[1] ?? own[0];
    const hop = this.#hop;
    return detail.includes('administratively prohibited')
      ? new Failure('ROUTE_FORBIDDEN', { hop, target })
      : new Failure('ROUTE_TARGET_UNREACHABLE', {
          hop,
          target,
          detail: detail.replace('connect failed: ', ''),
        });
  }
}
