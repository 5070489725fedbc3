import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import type { HopReport, RouteSettings } from '@shared/contract/routes';
import { Failure } from '../../base/failure';
import type { Environment } from '../../base/programs/user-environment';
import { type Carrier, inTime, singleHop, streamOf, tooSlow } from '../carrier/carrier';
import { Reconnecting, type Session } from '../carrier/reconnecting';
import { RetryGate } from '../carrier/retry-gate';
import { connectToHop } from '../carrier/tcp';
import { RouteProgram } from './route-program';

type Settings = Extract<RouteSettings, { kind: 'kubectl' }>;

interface Forward extends Session {
  readonly localPort: number;
}

/** A credential plugin may have the user sign in through a browser first. Milliseconds. */
const START_MS = 60_000;
/** After these messages, some versions of kubectl keep listening and forward nothing. */
const BROKEN =
  /lost connection to pod|error creating \w+ stream|error occurred forwarding.*(sandbox|container|is closed)/;

/** One `kubectl port-forward` for each port of a pod. */
export class KubectlCarrier implements Carrier {
  readonly #settings: Settings;
  readonly #environment: Environment;
  readonly #hop: string;
  readonly #forwards = new Map<number, { forward: Reconnecting<Forward>; gate: RetryGate }>();

  constructor(settings: Settings, environment: Environment) {
    this.#settings = settings;
    this.#environment = environment;
    this.#hop = [settings.namespace, settings.pod].filter(Boolean).join('/');
  }

  async dial(target: Address, signal: AbortSignal): Promise<Duplex> {
    const forward = await this.#to(target).forward.get(signal);
    try {
      const socket = await connectToHop({ host: '127.0.0.1', port: forward.localPort }, this.#hop, signal);
      return streamOf(socket, socket, () => socket.destroy());
    } catch (error) {
      if (!signal.aborted) await forward.dispose();
      throw error;
    }
  }

  hops(target: Address, signal: AbortSignal): Promise<HopReport[]> {
    return singleHop({ kind: 'kubectl', name: this.#hop }, async () => {
      const { forward, gate } = this.#to(target);
      gate.reset();
      await forward.get(signal);
    });
  }

  async rest(): Promise<void> {
    await Promise.all([...this.#forwards.values()].map(({ forward }) => forward.rest()));
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#forwards.values()].map(({ forward }) => forward.dispose()));
  }

  #to(target: Address) {
    if ('path' in target) throw new Failure('ROUTE_NEEDS_SSH', {});
    const known = this.#forwards.get(target.port);
    if (known) return known;
    const gate = new RetryGate();
    const forward = new Reconnecting((signal) => gate.pass(() => this.#start(target.port, signal)));
    this.#forwards.set(target.port, { forward, gate });
    return { forward, gate };
  }

  async #start(port: number, signal: AbortSignal): Promise<Forward> {
    const { context, namespace, pod } = this.#settings;
    const args = [
      ...(context === '' ? [] : [`--context=${context}`]),
      ...(namespace === '' ? [] : [`--namespace=${namespace}`]),
      ...['port-forward', '--address=127.0.0.1', `pod/${pod}`, `:${port}`],
    ];
    const program = new RouteProgram('kubectl', args, { environment: this.#environment, shown: args });
    program.stdin.end();
    void program.says(BROKEN).then(() => program.dispose());
    const listening = new Promise<number>((resolve) => {
      createInterface(program.stdout).on('line', (line) => {
        const found = /^Forwarding from 127\.0\.0\.1:(\d+)/.exec(line);
        if (found) resolve(Number(found[1]));
      });
    });
    try {
      const late = () => tooSlow(this.#hop, START_MS);
      return Object.assign(program, {
        localPort: await inTime(program.reaches(listening), signal, late, START_MS),
      });
    } catch (error) {
      await program.dispose();
      throw error;
    }
  }
}
