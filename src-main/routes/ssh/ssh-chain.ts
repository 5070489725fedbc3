import { sshSecret } from '@shared/contract/route-secrets';
import type { HopReport, SshHost } from '@shared/contract/routes';
import { Failure, failureOf } from '../../base/failure';
import type { Environment } from '../../base/programs/user-environment';
import type { Session } from '../carrier/reconnecting';
import type { RetryGate } from '../carrier/retry-gate';
import type { RouteSecrets } from '../carrier/route';
import { connectToHop } from '../carrier/tcp';
import { type ResolvedHost, SshConfig } from './config';
import { KeyRing } from './keys';
import { knownKeys, trustedKeysFile } from './known-hosts';
import { type HopPlan, SshHop } from './ssh-hop';

export interface ChainOptions {
  /** The jump hosts, and then the server. */
  readonly hosts: readonly SshHost[];
  readonly secrets: RouteSecrets;
  readonly dataFolder: string;
  readonly environment: Environment;
  readonly gate: RetryGate;
  /** Hears of each hop that was tried, in order. */
  readonly report: (hop: HopReport) => void;
}

/** The connections to all hosts of a route. `server` is the last. */
export interface ChainSession extends Session {
  readonly server: SshHop;
}

/** Connects to a route's hosts, each through the one before it. Each sign-in is end to end, so no agent is forwarded. */
export class SshChain {
  readonly #options: ChainOptions;
  readonly #keys = new KeyRing();

  constructor(options: ChainOptions) {
    this.#options = options;
  }

  /** Reads the configuration, the keys and the known hosts anew each time. */
  async connect(signal: AbortSignal): Promise<ChainSession> {
    const { hosts, environment, gate, report } = this.#options;
    const resolved = (await SshConfig.read(environment)).chain(hosts);
    const plans: HopPlan[] = [];
    for (const host of resolved) {
      try {
        plans.push(await this.#plan(host, signal));
      } catch (error) {
        const kind = host === resolved.at(-1) ? 'ssh' : 'jump';
        report({ kind, name: host.name, ms: 0, fingerprint: null, failure: failureOf(error) });
        throw error;
      }
    }
    const inputs = plans.map(({ host, known, proof }) => [
      host.name,
      known.map(({ key, isRevoked }) => [key, isRevoked]),
      'publicKeys' in proof ? proof.publicKeys : [],
    ]);
    return gate.pass(() => this.#connect(plans, signal), JSON.stringify(inputs));
  }

  async #plan(host: ResolvedHost, signal: AbortSignal): Promise<HopPlan> {
    const { secrets, dataFolder } = this.#options;
    const known = await knownKeys(host.knownAs, [...host.knownHostsFiles, trustedKeysFile(dataFolder)]);
    const secret = secrets[sshSecret(host.settings)?.name ?? ''];
    if (host.settings.signIn === 'password') {
      if (secret === undefined) throw new Failure('ROUTE_PASSWORD_MISSING', { hop: host.name });
      return { host, known, proof: { password: secret } };
    }
    const proof = await this.#keys.offerFor(host, secret ?? this.#serversPassphrase(host), signal);
    if (proof.methods.length === 0) throw proof.problem ?? new Failure('SSH_NO_KEY', { hop: host.name });
    return { host, known, proof };
  }

  /** A jump host of `~/.ssh/config` has no settings to hold a passphrase, and often shares the server's key. */
  #serversPassphrase({ settings }: ResolvedHost): string | undefined {
    const { hosts, secrets } = this.#options;
    const server = hosts.includes(settings) ? undefined : hosts.at(-1);
    const secret = server && sshSecret(server);
    return secret?.kind === 'passphrase' ? secrets[secret.name] : undefined;
  }

  async #connect(plans: readonly HopPlan[], signal: AbortSignal): Promise<ChainSession> {
    const hops: SshHop[] = [];
    const dispose = () => hops.toReversed().forEach((hop) => hop.dispose());
    for (const [index, plan] of plans.entries()) {
      const { host } = plan;
      const began = performance.now();
      const report = (failure: HopReport['failure']) => {
        const kind = index === plans.length - 1 ? 'ssh' : 'jump';
        const fingerprint = hops[index]?.fingerprint ?? null;
        this.#options.report({ kind, name: host.name, ms: performance.now() - began, fingerprint, failure });
      };
      try {
        const socket = await (hops.at(-1)?.dial(host, signal) ?? connectToHop(host, host.name, signal));
        const hop = new SshHop(socket, plan);
        hops.push(hop);
        await hop.connect(signal);
        report(null);
      } catch (error) {
        report(failureOf(error));
        dispose();
        throw error;
      }
    }
    const server = hops.at(-1);
    if (!server) throw new Error('An SSH route has no host');
    return {
      server,
      dispose,
      get isOpen() {
        return server.isOpen;
      },
    };
  }
}
