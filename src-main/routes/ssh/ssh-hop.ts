import type { Duplex } from 'node:stream';
import ssh2, { type ClientChannel } from 'ssh2';
import type { Address } from '@shared/contract/connections';
import { errorText, Failure } from '../../base/failure';
import { collected, inTime, lost, streamOf, tooSlow, unlessAborted } from '../carrier/carrier';
import type { Session } from '../carrier/reconnecting';
import { addressText, type ExecOptions, type ExecResult } from '../carrier/route';
import type { ResolvedHost } from './config';
import { algorithmsOf, fingerprintOf, hostKeyFailure, type KnownKey } from './known-hosts';
import { type Proof, SignIn } from './sign-in';

/** All that connecting to one host needs from this machine. */
export interface HopPlan {
  readonly host: ResolvedHost;
  readonly known: readonly KnownKey[];
  readonly proof: Proof;
}

/** A host that misses three of these in a row counts as lost. Milliseconds. */
const KEEPALIVE_MS = 10_000;
/** Why a channel was not opened (RFC 4254, 5.1). */
const PROHIBITED = 1;

type Opened = (error: Error | undefined, channel: ClientChannel) => void;

/** A connection to one SSH host, over a socket or a channel of the host before it. */
export class SshHop implements Session {
  /** That of the host's key, once it has shown one. */
  fingerprint: string | null = null;
  readonly #client = new ssh2.Client();
  readonly #socket: Duplex;
  readonly #plan: HopPlan;
  readonly #name: string;
  readonly #streams = new Set<Duplex>();
  #isOpen = true;

  /** Takes over `socket`. */
  constructor(socket: Duplex, plan: HopPlan) {
    this.#socket = socket;
    this.#plan = plan;
    this.#name = plan.host.name;
    for (const event of ['end', 'close']) socket.once(event, () => this.dispose());
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Checks the host's key, and only then signs in. */
  async connect(signal: AbortSignal): Promise<void> {
    const { host, known, proof } = this.#plan;
    const signIn = new SignIn(host, proof);
    const preferred = algorithmsOf(known);
    const ready = new Promise<void>((resolve, reject) => {
      this.#client.once('ready', resolve).once('close', () => reject(lost(this.#name)));
      this.#client.on('change password', () => reject(signIn.refusal()));
      this.#client.on('error', (error) => {
        // The library goes on to the next key.
        if (error.level === 'agent') return;
        reject(this.#failureOf(error, signIn));
        this.dispose();
      });
      this.#client.connect({
        sock: this.#socket,
        username: host.user,
        readyTimeout: 0,
        keepaliveInterval: KEEPALIVE_MS,
        // Only an order: Electron's TLS library lacks some algorithms, and the library's own lists know which.
        algorithms: { serverHostKey: { remove: preferred, prepend: preferred, append: [] } },
        hostVerifier: (key: Buffer) => {
          this.fingerprint = fingerprintOf(key);
          const failure = hostKeyFailure(host.knownAs, key, known);
          if (failure) reject(failure);
          return failure === null;
        },
        authHandler: (methods, isPartial, tryNext) => {
          const method = signIn.next(methods, isPartial);
          if (method) tryNext(method);
          else reject(signIn.refusal());
        },
      });
    });
    await inTime(ready, signal, () => tooSlow(this.#name));
  }

  async dial(address: Address, signal: AbortSignal): Promise<Duplex> {
    const channel = await this.#channel(addressText(address), signal, (opened) =>
      'path' in address
        ? this.#client.openssh_forwardOutStreamLocal(address.path, opened)
        : this.#client.forwardOut('127.0.0.1', 0, address.host, address.port, opened),
    );
    const stream = streamOf(channel, channel, () => {
      this.#streams.delete(stream);
      this.#close(channel);
    });
    this.#streams.add(stream);
    if (!this.#isOpen) stream.destroy();
    return stream;
  }

  async exec(command: string, { input = '', signal }: ExecOptions): Promise<ExecResult> {
    const channel = await this.#channel('shell', signal, (opened) => this.#client.exec(command, opened));
    const [stdout, stderr] = [collected(channel), collected(channel.stderr)];
    const closed = (stream: NodeJS.EventEmitter) =>
      new Promise<unknown>((resolve) => stream.once('close', resolve));
    channel.on('error', () => undefined).end(input);
    try {
      const [code] = await unlessAborted(Promise.all([closed(channel), closed(channel.stderr)]), signal);
      if (code === undefined) throw lost(this.#name);
      return { code: typeof code === 'number' ? code : null, stdout: stdout(), stderr: stderr().toString() };
    } finally {
      this.#close(channel);
    }
  }

  dispose(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    for (const stream of this.#streams) stream.destroy();
    // It says goodbye, which keeps a warning out of the host's log.
    this.#client.end();
    this.#socket.destroy();
  }

  #close(channel: ClientChannel): void {
    // The library forgets a channel only after it has been read to its end.
    if (this.#isOpen) channel.resume().close();
  }

  async #channel(
    target: string,
    signal: AbortSignal,
    open: (opened: Opened) => void,
  ): Promise<ClientChannel> {
    const hop = this.#name;
    if (!this.#isOpen) throw lost(hop);
    const opening = new Promise<ClientChannel>((resolve, reject) => {
      open((error, channel) => (error ? reject(error) : resolve(channel)));
    });
    try {
      return await inTime(opening, signal, () => tooSlow(target));
    } catch (error) {
      opening.then((channel) => this.#close(channel)).catch(() => undefined);
      if (error instanceof Failure) throw error;
      if (!this.isOpen) throw lost(hop);
      if (error instanceof Error && 'reason' in error && error.reason === PROHIBITED)
        throw new Failure('ROUTE_FORBIDDEN', { hop, target });
      const detail = errorText(error).replace('(SSH) Channel open failure: ', '');
      throw new Failure('ROUTE_TARGET_UNREACHABLE', { hop, target, detail });
    }
  }

  #failureOf(error: Error & { readonly level?: string }, signIn: SignIn): Failure {
    if (error.level === 'client-socket' || error.level === 'client-timeout') return lost(this.#name);
    // The host has hung up after too many tries.
    if (signIn.hasTried) return signIn.refusal();
    return new Failure('ROUTE_HANDSHAKE_FAILED', { hop: this.#name, detail: error.message });
  }
}
