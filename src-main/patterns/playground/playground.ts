import { isDeepStrictEqual } from 'node:util';
import type { ConnectionSpec } from '@shared/contract/connections';
import { CLUSTER, type Happening } from '@shared/contract/moments';
import {
  allows,
  type ClientAction,
  type ClientEvent,
  type ClientRole,
  firstClients,
  MAX_CLIENTS,
  type PlayClient,
  type PlaygroundState,
  type Testimony,
  wayBack,
} from '@shared/contract/playground';
import { Failure } from '../../base/failure';
import { DisposableStore } from '../../base/lifecycle';
import { pause } from '../../base/live';
import type { Log } from '../../base/log';
import type { Launcher } from '../../base/programs/launcher';
import type { EtcdClient } from '../../etcd/client/client';
import type { Mirror } from '../../etcd/watch/mirror';
import type { MembersSource } from '../../members/source';
import type { Timeline } from '../../timeline/timeline';
import type { ClientOrder, FromClient } from '../client/protocol';
import type { Sites } from '../sites/sites';
import { ClientProcess } from './client-process';
import { isHandover, withLine } from './journal';
import type { Sandbox } from './sandbox';
import { Resource } from './resource';
import { witness } from './witness';

/** Long enough for a process to start, or for a dead holder's lease to run out. Milliseconds. */
const [MAX_WAIT_MS, LOOK_MS] = [15_000, 20];

export interface PlaygroundNeeds {
  readonly sites: Sites;
  readonly members: MembersSource;
  readonly timeline: Pick<Timeline, 'add'>;
  /** How clients reach the cluster: at first, and whenever `client` has other endpoints or credentials. */
  readonly spec: ConnectionSpec;
  readonly specNow: () => Promise<ConnectionSpec>;
  readonly launcher: Launcher;
  readonly log: Log;
  readonly changed: () => void;
  /** The connection's own client. */
  readonly client: Pick<EtcdClient, 'lineage' | 'onRedirect'>;
  /** Called when the cluster is another one, or has another history: no token or lease means anything then. */
  readonly outdated: () => void;
}

/** Real clients that use one pattern on a cluster, what they believe, and what etcd knows of them. */
export class Playground {
  readonly #needs: PlaygroundNeeds;
  readonly #store = new DisposableStore();
  readonly #clients = new Map<string, ClientProcess>();
  readonly #resource = new Resource();
  readonly #mirror: Mirror;
  /** The last token reported for each client and kind of event, so that nothing is reported twice. */
  readonly #told = new Map<string, string>();
  #journal: PlaygroundState['journal'] = [];
  #spec: ConnectionSpec;

  /** Owns the sandbox, and starts the first clients. */
  constructor(
    readonly sandbox: Sandbox,
    needs: PlaygroundNeeds,
  ) {
    this.#needs = needs;
    this.#spec = needs.spec;
    const site = this.#store.add(needs.sites.hold(sandbox.site)).value;
    this.#mirror = site.mirror;
    this.#store.add(this.#mirror.onChange(() => this.#findExpired()));
    this.#store.add(needs.client.lineage.onWentBack(needs.outdated));
    this.#store.add(needs.client.onRedirect(() => void this.#redirect()));
    void this.#redirect();
    const tell = (testimony: Testimony, term: string) =>
      this.#note(testimony, { kind: 'testimony', testimony, term });
    const now = () => ({ ...this.state, holding: site.state.value.entries[0]?.lease });
    this.#store.add(witness(needs.members.state, now, tell));
    for (const role of firstClients[sandbox.site.pattern]) this.add(role);
  }

  get state(): PlaygroundState {
    const clients = [...this.#clients.values()].map((client) => this.#stateOf(client));
    return { ...this.sandbox.site, clients, resource: this.#resource.state, journal: this.#journal };
  }

  /** TOO_MANY_CLIENTS; NO_CLIENT for a role of another pattern. */
  add(role: ClientRole): void {
    const { pattern, prefix } = this.sandbox.site;
    if (!firstClients[pattern].includes(role)) throw new Failure('NO_CLIENT', {});
    if (this.#clients.size >= MAX_CLIENTS) throw new Failure('TOO_MANY_CLIENTS', { limit: MAX_CLIENTS });
    let number = 1;
    while (this.#clients.has(`${role}-${number}`)) number++;
    const { clusterId } = this.sandbox;
    this.#start({
      name: `${role}-${number}`,
      role,
      prefix,
      clusterId,
      spec: this.#spec,
      formerKey: null,
    });
  }

  /** See `patterns.act` in the contract. */
  async act(name: string | null, action: ClientAction): Promise<void> {
    const client = name === null ? await this.#mainClient() : this.#clients.get(name);
    if (!client || this.#store.disposed || !allows(this.#stateOf(client), action))
      throw new Failure('NO_CLIENT', {});
    const { order, belief } = client;
    if (action === 'start') this.#start({ ...order, spec: this.#spec, formerKey: belief.key?.name ?? null });
    else if (action === 'remove') this.#clients.delete(order.name);
    else client.act(action);
    this.#report({ kind: action, client: order.name });
  }

  /** See `patterns.restore` in the contract. */
  async restore(): Promise<void> {
    for (const client of this.state.clients) {
      const action = wayBack(client);
      if (action) await this.act(client.name, action);
    }
    const takesPart = ({ belief, isKeyGone }: PlayClient) =>
      belief.isInTouch && (belief.phase === 'watching' || (belief.key !== null && !isKeyGone));
    await this.#until(() => this.state.clients.every(takesPart));
  }

  fence(checksTokens: boolean): void {
    this.#resource.fence(checksTokens);
    this.#needs.changed();
  }

  /** Ends all clients; see `Sandbox.clear` for the rest. */
  async end(limitMs: number): Promise<boolean> {
    await this.#store.dispose();
    const clients = [...this.#clients.values()];
    for (const client of clients) client.act('kill');
    await Promise.all(clients.map(({ ended }) => ended));
    return this.sandbox.clear(limitMs);
  }

  /** Hands the connection's present spec to all clients. They keep theirs while its password is missing. */
  async #redirect(): Promise<void> {
    const spec = await this.#needs.specNow().catch(() => this.#spec);
    if (this.#store.disposed || isDeepStrictEqual(spec, this.#spec)) return;
    this.#spec = spec;
    for (const client of this.#clients.values()) client.send({ kind: 'spec', spec });
  }

  #start(order: ClientOrder): void {
    const client: ClientProcess = new ClientProcess(order, {
      ...this.#needs,
      hear: (message) => this.#hear(client, message),
    });
    this.#clients.set(order.name, client);
    this.#needs.changed();
    void client.ended.then(() => {
      if (client.condition === 'crashed') this.#report({ kind: 'crashes', client: order.name });
      else this.#needs.changed();
    });
  }

  #hear(client: ClientProcess, message: FromClient): void {
    if (message.kind === 'event') this.#report(message.event);
    else if (message.kind === 'read')
      client.send({ kind: 'counter', counter: this.#resource.read(message.token) });
    else if (message.kind === 'write') {
      const kind = this.#resource.write(message.token, message.counter);
      client.send({ kind: 'counter', counter: this.#resource.state.counter });
      const token = String(message.token);
      if (kind)
        this.#reportOnce(token, {
          kind,
          client: client.order.name,
          token,
          newest: this.#resource.state.newest,
        });
    }
    this.#needs.changed();
  }

  #mainClient(): Promise<ClientProcess | undefined> {
    const find = () =>
      [...this.#clients.values()].find(
        ({ condition, isAtWork, order: { role }, belief: { phase } }) =>
          condition === 'running' &&
          (isAtWork || phase === 'registered' || (phase === 'watching' && role === 'app')),
      );
    return this.#until(find);
  }

  async #until<T>(find: () => T): Promise<T> {
    const deadline = AbortSignal.timeout(MAX_WAIT_MS);
    while (!find() && !deadline.aborted && !this.#store.disposed) await pause(LOOK_MS);
    return find();
  }

  #stateOf({ order: { name, role, prefix }, pid, condition, belief }: ClientProcess): PlayClient {
    const { key, phase } = belief;
    const isItsDoing = phase === 'releasing' && condition === 'running';
    const isKeyGone =
      key !== null && !isItsDoing && this.#mirror.hasLost(prefix + key.name, BigInt(key.token));
    return { name, role, pid, condition, belief, isKeyGone };
  }

  #findExpired(): void {
    for (const { name, condition, belief, isKeyGone } of this.state.clients) {
      const isSilent = condition !== 'running' && condition !== 'stopping' && condition !== 'stopped';
      if (isKeyGone && isSilent && belief.key)
        this.#reportOnce(belief.key.token, { kind: 'expires', client: name });
    }
    this.#needs.changed();
  }

  #reportOnce(token: string, event: ClientEvent): void {
    const topic = `${event.kind} ${event.client}`;
    if (this.#told.get(topic) !== token) this.#report(event);
    this.#told.set(topic, token);
  }

  /** The timeline gets only the first of several lock handovers in a row, and no applied revisions. */
  #report(event: ClientEvent): void {
    const isRoutine = event.kind === 'applies' || (isHandover(event) && isHandover(this.#journal[0]?.what));
    this.#note(event, isRoutine ? null : { kind: 'client', event });
  }

  #note(line: ClientEvent | Testimony, what: Happening | null): void {
    const at = Date.now();
    this.#journal = withLine(this.#journal, { at, what: line });
    if (what) this.#needs.timeline.add({ at: at * 1000, node: CLUSTER, what, line: null });
    this.#needs.changed();
  }
}
