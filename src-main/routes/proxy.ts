import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import { proxySecret } from '@shared/contract/route-secrets';
import type { HopReport, RouteSettings } from '@shared/contract/routes';
import { errorText, Failure, isFailure } from '../base/failure';
import { requestTunnel } from '../base/http-tunnel';
import { type Carrier, inTime, singleHop, streamOf, tooSlow } from './carrier/carrier';
import { RetryGate } from './carrier/retry-gate';
import { addressText, type RouteSecrets } from './carrier/route';
import { connectToHop } from './carrier/tcp';

type Settings = Extract<RouteSettings, { kind: 'socks5' | 'http-proxy' }>;

interface Request {
  readonly socket: Socket;
  readonly proxy: Settings;
  readonly password: string;
  readonly target: { readonly host: string; readonly port: number };
}

/** `unreachable` and `forbidden` are about the target, so they say that the proxy works. */
type Answer =
  | { readonly kind: 'open' | 'sign-in' | 'forbidden' }
  | { readonly kind: 'unreachable' | 'garbled'; readonly detail: string };

/** A SOCKS5 or HTTP proxy. Each connection signs in by itself. */
export class ProxyCarrier implements Carrier {
  readonly #proxy: Settings;
  readonly #password: string | undefined;
  readonly #hop: string;
  readonly #gate = new RetryGate();

  constructor(proxy: Settings, secrets: RouteSecrets) {
    const secret = proxySecret(proxy);
    this.#proxy = proxy;
    this.#password = secret ? secrets[secret.name] : '';
    this.#hop = addressText(proxy);
  }

  async dial(target: Address, signal: AbortSignal): Promise<Duplex> {
    const reached = await this.#reach(target, signal);
    if (reached instanceof Failure) throw reached;
    return reached;
  }

  hops(target: Address, signal: AbortSignal): Promise<HopReport[]> {
    this.#gate.reset();
    return singleHop({ kind: this.#proxy.kind, name: this.#hop }, async () => {
      const reached = await this.#reach(target, signal);
      if (!(reached instanceof Failure)) reached.destroy();
      else if (reached.code === 'ROUTE_UNREACHABLE') throw reached;
    });
  }

  dispose(): void {
    // It holds nothing between two connections.
  }

  /** Throws what is wrong with the proxy, and returns what may be wrong with the target alone. */
  async #reach(target: Address, signal: AbortSignal): Promise<Duplex | Failure> {
    const [proxy, password, hop] = [this.#proxy, this.#password, this.#hop];
    if ('path' in target) throw new Failure('ROUTE_NEEDS_SSH', {});
    if (password === undefined) throw new Failure('ROUTE_PASSWORD_MISSING', { hop });
    return this.#gate.pass(async () => {
      const socket = await connectToHop(proxy, hop, signal);
      // The proxy may forget an idle connection, or vanish, without a word.
      socket.setKeepAlive(true, 30_000);
      const ask = proxy.kind === 'socks5' ? askSocks : askHttp;
      try {
        const answer = await inTime(ask({ socket, proxy, password, target }), signal, () => tooSlow(hop));
        if (answer.kind === 'open') return streamOf(socket, socket, () => socket.destroy());
        socket.destroy();
        return this.#targetFailure(answer, addressText(target));
      } catch (error) {
        socket.destroy();
        // The proxy may be waiting for a dead target, which must not hold up the other targets.
        if (isFailure(error) && error.code === 'ROUTE_UNREACHABLE') return error;
        throw error;
      }
    });
  }

  #targetFailure(answer: Answer, target: string): Failure {
    const hop = this.#hop;
    if (answer.kind === 'garbled')
      throw new Failure('ROUTE_HANDSHAKE_FAILED', { hop, detail: answer.detail });
    if (answer.kind === 'sign-in')
      throw new Failure(this.#proxy.user === '' ? 'PROXY_SIGN_IN_REQUIRED' : 'ROUTE_PASSWORD_REFUSED', {
        hop,
      });
    return answer.kind === 'unreachable'
      ? new Failure('ROUTE_TARGET_UNREACHABLE', { hop, target, detail: answer.detail })
      : new Failure('ROUTE_FORBIDDEN', { hop, target });
  }
}

async function askSocks({ socket, proxy, password, target }: Request): Promise<Answer> {
  const { SocksClient } = await import('socks');
  try {
    await SocksClient.createConnection({
      command: 'connect',
      existing_socket: socket,
      proxy: { type: 5, host: proxy.host, port: proxy.port, userId: proxy.user, password },
      destination: { host: target.host, port: target.port },
    });
    return { kind: 'open' };
  } catch (error) {
    // Only the text is kept, because the library's error holds the password.
    const detail = errorText(error);
    if (/Authentication failed|no accepted authentication/.test(detail)) return { kind: 'sign-in' };
    const reply = /rejected connection - (\w+)/.exec(detail)?.[1];
    if (reply === undefined) return { kind: 'garbled', detail };
    if (reply === 'NotAllowed') return { kind: 'forbidden' };
    return { kind: 'unreachable', detail: reply.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase() };
  }
}

async function askHttp({ socket, proxy, password, target }: Request): Promise<Answer> {
  const host = addressText(target);
  const login = Buffer.from(`${proxy.user}:${password}`).toString('base64');
  const headers = proxy.user === '' ? { host } : { host, 'proxy-authorization': `Basic ${login}` };
  try {
    const { status } = await requestTunnel({ createConnection: () => socket, headers }, host);
    if (status === 200) return { kind: 'open' };
    // Tinyproxy answers a wrong password with 401.
    if (status === 407 || status === 401) return { kind: 'sign-in' };
    if (status === 403) return { kind: 'forbidden' };
    const detail = `HTTP ${status ?? ''} ${STATUS_CODES[status ?? 0] ?? ''}`.trim();
    return { kind: status === 400 || status === 405 || status === 501 ? 'garbled' : 'unreachable', detail };
  } catch (error) {
    return { kind: 'garbled', detail: errorText(error) };
  }
}
