import { setMaxListeners } from 'node:events';
import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import type { HopReport, RouteSettings } from '@shared/contract/routes';
import { Failure, isFailure } from '../base/failure';
import type { Log } from '../base/log';
import { cancelled, type Carrier } from './carrier/carrier';
import { LocalEnds } from './local-ends';
import { KubectlCarrier } from './programs/kubectl';
import { SystemSshCarrier } from './programs/system-ssh';
import { ProxyCarrier } from './proxy';
import {
  addressText,
  type ExecOptions,
  type ExecResult,
  type OpenRoute,
  type RouteSecrets,
  type RouteServices,
} from './carrier/route';
import { SshCarrier } from './ssh/ssh-carrier';

type Indirect = Exclude<RouteSettings, { kind: 'direct' }>;

/** A route that nothing has used for this long signs out and ends its programs. Milliseconds. */
const IDLE_MS = 5 * 60_000;

/** Opens a route. It does nothing until it is used. */
export function openRoute(settings: Indirect, secrets: RouteSecrets, services: RouteServices): OpenRoute {
  return new CarriedRoute(carrierOf(settings, secrets, services), services.log);
}

function carrierOf(
  settings: Indirect,
  secrets: RouteSecrets,
  { dataFolder, environment = process.env }: RouteServices,
): Carrier {
  if (settings.kind === 'ssh') return new SshCarrier(settings, secrets, { dataFolder, environment });
  if (settings.kind === 'system-ssh') return new SystemSshCarrier(settings, environment);
  if (settings.kind === 'kubectl') return new KubectlCarrier(settings, environment);
  return new ProxyCarrier(settings, secrets);
}

/** What all kinds of route share: the local ends, and the lifetime of their connections. */
class CarriedRoute implements OpenRoute {
  readonly #carrier: Carrier;
  readonly #log: Log;
  readonly #lifetime = new AbortController();
  readonly #streams = new Set<Duplex>();
  readonly #ends = new LocalEnds((target, signal) => this.dial(target, signal));
  /** By the target's text. */
  readonly #problems = new Map<string, Failure>();
  readonly #idle = setTimeout(
    () => this.#streams.size === 0 && this.#working === 0 && void this.#carrier.rest?.(),
    IDLE_MS,
  ).unref();
  #working = 0;

  constructor(carrier: Carrier, log: Log) {
    this.#carrier = carrier;
    this.#log = log;
    setMaxListeners(0, this.#lifetime.signal);
  }

  localEnd(target: Address): Promise<Address> {
    return this.#ends.of(target);
  }

  problem(target: Address): Failure | null {
    return this.#problems.get(addressText(target)) ?? null;
  }

  async dial(target: Address, signal: AbortSignal): Promise<Duplex> {
    const name = addressText(target);
    try {
      const stream = await this.#whileOpen(signal, (either) => this.#carrier.dial(target, either));
      if (this.#lifetime.signal.aborted) stream.destroy();
      this.#streams.add(stream);
      stream.once('close', () => this.#streams.delete(stream) && this.#idle.refresh());
      if (this.#problems.delete(name)) this.#log.info('route is back', { target: name });
      return stream;
    } catch (error) {
      if (!isFailure(error)) this.#log.error('route broke', { target: name, error: String(error) });
      else if (error.code !== 'CANCELLED') this.#note(name, error);
      throw error;
    }
  }

  exec(command: string, options: ExecOptions): Promise<ExecResult> {
    return this.#whileOpen(options.signal, (signal) => {
      if (!this.#carrier.exec) throw new Failure('ROUTE_NEEDS_SSH', {});
      return this.#carrier.exec(command, { ...options, signal });
    });
  }

  hops(target: Address, signal: AbortSignal): Promise<HopReport[]> {
    return this.#whileOpen(signal, async (either) => {
      const reports = await this.#carrier.hops(target, either);
      if (either.aborted) throw cancelled();
      return reports;
    });
  }

  async dispose(): Promise<void> {
    this.#lifetime.abort();
    for (const stream of this.#streams) stream.destroy();
    clearTimeout(this.#idle);
    await this.#ends.dispose();
    await this.#carrier.dispose();
  }

  /** Runs `work` with a signal that also aborts when the route is disposed of. */
  async #whileOpen<T>(signal: AbortSignal, work: (either: AbortSignal) => Promise<T>): Promise<T> {
    const sources = [signal, this.#lifetime.signal];
    if (sources.some(({ aborted }) => aborted)) throw cancelled();
    // In Node 20, `AbortSignal.any` keeps a little of each call for as long as the route lives.
    const either = new AbortController();
    const abort = () => either.abort();
    for (const source of sources) source.addEventListener('abort', abort);
    this.#working++;
    try {
      return await work(either.signal);
    } finally {
      this.#working--;
      this.#idle.refresh();
      for (const source of sources) source.removeEventListener('abort', abort);
    }
  }

  #note(target: string, failure: Failure): void {
    if (this.#problems.get(target)?.code !== failure.code)
      this.#log.warn('route failed', { target, failure: failure.value });
    this.#problems.set(target, failure);
  }
}
