import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import type { HopReport, RouteSettings } from '@shared/contract/routes';
import { type Carrier, singleHop } from '../carrier/carrier';
import { Reconnecting } from '../carrier/reconnecting';
import { RetryGate } from '../carrier/retry-gate';
import type { ExecOptions, ExecResult, RouteSecrets } from '../carrier/route';
import type { ChainOptions, SshChain } from './ssh-chain';

/** SSH, spoken by Quorate itself. Its libraries load at the first connection. */
export class SshCarrier implements Carrier {
  readonly #options: ChainOptions;
  readonly #server: string;
  #chain: SshChain | undefined;
  /** Those of the latest try. */
  #reports: HopReport[] = [];
  readonly #session = new Reconnecting(async (signal) => {
    this.#chain ??= new (await import('./ssh-chain')).SshChain(this.#options);
    this.#reports = [];
    return this.#chain.connect(signal);
  });

  constructor(
    { jumps, server }: Extract<RouteSettings, { kind: 'ssh' }>,
    secrets: RouteSecrets,
    services: Pick<ChainOptions, 'dataFolder' | 'environment'>,
  ) {
    const report = (hop: HopReport) => void this.#reports.push(hop);
    this.#options = { ...services, hosts: [...jumps, server], secrets, gate: new RetryGate(), report };
    this.#server = server.host;
  }

  async dial(target: Address, signal: AbortSignal): Promise<Duplex> {
    return (await this.#session.get(signal)).server.dial(target, signal);
  }

  async exec(command: string, options: ExecOptions): Promise<ExecResult> {
    return (await this.#session.get(options.signal)).server.exec(command, options);
  }

  async hops(_target: Address, signal: AbortSignal): Promise<HopReport[]> {
    this.#options.gate.reset();
    const whole = await singleHop({ kind: 'ssh', name: this.#server }, () => this.#session.get(signal));
    // A configuration that cannot be followed fails before any hop is known.
    return this.#reports.length > 0 ? [...this.#reports] : whole;
  }

  rest(): Promise<void> {
    return this.#session.rest();
  }

  dispose(): Promise<void> {
    return this.#session.dispose();
  }
}
