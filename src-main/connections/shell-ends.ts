import { derived } from '../base/live';
import type { Disposable } from '../base/lifecycle';
import { type DialTarget, dialTarget } from '../etcd/endpoint';
import { openSocket, type Reach } from '../etcd/client/socket';
import { addressText } from '../routes/carrier/route';
import { LocalEnds } from '../routes/local-ends';
import type { ConnectionShell } from './remote-shell';

/**
 * Private sockets at which etcdctl reaches the endpoints of a connection. It speaks to them without TLS. The engine adds the route,
 * verifies the endpoint's own name and shows the client certificate, so etcdctl needs no key.
 */
export class ShellEnds implements Disposable {
  readonly #reach: () => Reach;
  /** The same address may be asked with and without TLS, so each endpoint has its own. */
  readonly #ends = new Map<string, LocalEnds>();

  /** `reach` is asked for each connection. */
  constructor(reach: () => Reach) {
    this.#reach = reach;
  }

  /** A shell whose etcdctl asks these sockets in place of `endpoints`. */
  async serve(shell: ConnectionShell, endpoints: readonly string[]): Promise<ConnectionShell> {
    const urls = new Map<string, string>();
    for (const endpoint of endpoints) urls.set(endpoint, await this.#urlOf(dialTarget(endpoint)));
    const local = (endpoint: string) => urls.get(endpoint) ?? endpoint;
    const allLocal = (asked: string) => asked.split(',').map(local).join(',');
    return {
      ...shell,
      env: { ...shell.env, ETCDCTL_ENDPOINTS: allLocal(shell.env['ETCDCTL_ENDPOINTS'] ?? '') },
      ...(shell.endpoints && { endpoints: derived(shell.endpoints, allLocal) }),
      ...(shell.signsInAt && { signsInAt: shell.signsInAt.map(local) }),
      notes: [...shell.notes, { kind: 'throughEngine' }],
    };
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#ends.values()].map((ends) => ends.dispose()));
  }

  async #urlOf(target: DialTarget): Promise<string> {
    const ends =
      this.#ends.get(target.endpoint) ?? new LocalEnds(async () => openSocket(target, this.#reach(), 'h2'));
    this.#ends.set(target.endpoint, ends);
    const end = await ends.of(target.address);
    return `${'path' in end ? 'unix' : 'http'}://${addressText(end)}`;
  }
}
