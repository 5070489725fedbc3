import { CLIENT_KEY_PASSPHRASE, sudoSecretName } from '@shared/contract/connection-secrets';
import { hasTls } from '@shared/contract/connection-spec';
import type { Address, Certificates, ConnectionSecrets, ConnectionSpec } from '@shared/contract/connections';
import type { HopReport } from '@shared/contract/routes';
import { Failure, isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { dialTarget } from '../etcd/endpoint';
import { isEncryptedKey, readCertificates } from '../etcd/tls/certificates';
import { LateSecurity } from '../etcd/tls/late-security';
import { openSecurity, type Security } from '../etcd/tls/security';
import type { Way } from '../etcd/way';
import type { OpenRoute, RouteServices } from '../routes/carrier/route';
import { openRoute } from '../routes/open-route';
import { readPreset } from './preset';
import type { ConnectionRecord } from './stored/records';

/**
 * What lies between the engine and the servers of a remote connection: its route and its certificates, with the secrets that
 * open them. Nothing is decrypted or dialled before its first use.
 */
export class Link implements Disposable {
  /** Reaches any address through the route; undefined for a direct connection. */
  readonly way: Way | undefined;
  readonly #settings: Pick<ConnectionRecord, 'route' | 'tls'>;
  readonly #getSecrets: () => Promise<ConnectionSecrets>;
  readonly #services: RouteServices;
  readonly #ended = new AbortController();
  #secrets: Promise<ConnectionSecrets> | null = null;
  #route: OpenRoute | null = null;
  #preset: Promise<Certificates> | null = null;
  #hasFailed = false;

  constructor(
    settings: Pick<ConnectionRecord, 'route' | 'tls'>,
    secrets: () => Promise<ConnectionSecrets>,
    services: RouteServices,
  ) {
    this.#settings = settings;
    this.#getSecrets = secrets;
    this.#services = services;
    if (settings.route.kind === 'direct') return;
    this.way = {
      addressOf: async ({ address }) => (await this.#routeNow()).localEnd(address),
      problem: ({ address }) => this.#route?.problem(address) ?? null,
    };
  }

  /**
   * Whether a new link might get further to these endpoints. This one does not repeat what was refused, and reads a preset only
   * once. `areFailing` says that no endpoint takes calls.
   */
  isStuck(endpoints: readonly string[], areFailing: boolean): boolean {
    if (this.#hasFailed || (areFailing && this.#preset !== null)) return true;
    return endpoints.every((endpoint) => this.way?.problem(dialTarget(endpoint)));
  }

  /** Whether the files of the TLS settings are not enough for another program: they are elsewhere, or the key is encrypted. */
  get holdsKey(): boolean {
    const { preset, key } = this.#settings.tls;
    return preset !== undefined || (key !== null && isEncryptedKey(key));
  }

  /** CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH; with `holdsKey`, only when it is loaded. */
  openSecurity(): Security {
    const { tls } = this.#settings;
    if (!this.holdsKey) return openSecurity(tls);
    return new LateSecurity(async () => openSecurity(tls, await this.#reader()));
  }

  /** Fails as `openSecurity` does, and with a preset as `readPreset` does. */
  async certificates(): Promise<Certificates> {
    return (await this.#reader())();
  }

  /** What another thread or process needs to use this link. Fails as `certificates` does. */
  async forHelpers(
    endpoints: readonly string[],
  ): Promise<Pick<ConnectionSpec, 'localEnds' | 'certificates'>> {
    const certificates = this.holdsKey && (endpoints.some(hasTls) ? await this.certificates() : {});
    const localEnds: Record<string, Address> = {};
    for (const endpoint of endpoints)
      if (this.way) localEnds[endpoint] = await this.way.addressOf(dialTarget(endpoint));
    return { ...(this.way && { localEnds }), ...(certificates && { certificates }) };
  }

  /** The hops on the way to an endpoint; none for a direct connection. */
  async hops(endpoint: string): Promise<HopReport[]> {
    if (!this.way) return [];
    return (await this.#routeNow()).hops(dialTarget(endpoint).address, this.#ended.signal);
  }

  async dispose(): Promise<void> {
    this.#ended.abort();
    await this.#route?.dispose();
  }

  #openSecrets(): Promise<ConnectionSecrets> {
    return (this.#secrets ??= this.#getSecrets());
  }

  async #routeNow(): Promise<OpenRoute> {
    const { route } = this.#settings;
    if (route.kind === 'direct') throw new Failure('ROUTE_NEEDS_SSH', {});
    const secrets = await this.#openSecrets();
    if (this.#ended.signal.aborted) throw new Failure('CANCELLED', { action: 'connect' });
    return (this.#route ??= openRoute(route, secrets, this.#services));
  }

  /** A function that reads the certificates, anew where they are files. */
  async #reader(): Promise<() => Certificates> {
    const { route, tls } = this.#settings;
    const secrets = await this.#openSecrets();
    const { preset } = tls;
    if (!preset) return () => readCertificates(tls, secrets[CLIENT_KEY_PASSPHRASE]);
    const opened = await this.#routeNow();
    this.#preset ??= readPreset(preset, opened, secrets[sudoSecretName(route)], this.#ended.signal).then(
      (read) => {
        this.#hasFailed = false;
        return read;
      },
      (error: unknown) => {
        this.#hasFailed = true;
        // sudo reports each refusal, and may lock the account after a few. Only a failure of the route is tried again.
        if (!isFailure(error) || error.code !== 'PRESET_FAILED') this.#preset = null;
        throw error;
      },
    );
    const certificates = await this.#preset;
    return () => certificates;
  }
}
