import { isLoopback } from '@shared/loopback';
import { Scope, shellWords } from './shell-words';
import type { Entry } from './yaml';

/** Each endpoint is looked up in all containers. A text with more keeps its endpoints as they are written. */
const MAX_CONTAINERS = 200;

/** The port on which etcd serves clients, unless it is told otherwise. */
export const CLIENT_PORT = 2379;

/** A container's ports from `first` to `last`, which `host` has from the port `from` on. */
interface Ports {
  readonly first: number;
  readonly last: number;
  readonly host: string;
  readonly from: number;
}

/** A container that a text runs, and which of its ports this machine reaches. */
export class Container {
  /** The names it has inside the containers' network. */
  readonly names = new Set<string>();
  readonly #ranges: Ports[] = [];

  /** Adds `[ip:]host:container[/protocol]`. A range has as many ports on both sides. */
  publish(text: string): void {
    const [, ip = '', from = '', to = from, inside = '', insideTo = inside] =
      /^(?:(\[[\w:.%]{2,64}\]|[\d.]{1,15}):)?(\d+)(?:-(\d+))?:(\d+)(?:-(\d+))?(?:\/tcp)?$/.exec(text) ?? [];
    const [first, last] = [Number(inside), Number(insideTo)];
    if (inside === '' || Number(to) - Number(from) !== last - first) return;
    this.#ranges.push({ first, last, host: reachedAt(ip), from: Number(from) });
  }

  /** Where one of its ports is published: `host:port`; null when it is not. */
  published(port: number): string | null {
    const range = this.#ranges.findLast(({ first, last }) => first <= port && port <= last);
    return range ? `${range.host}:${range.from + port - range.first}` : null;
  }

  /** Reads a word of `docker run`; returns what is to be done with the next word when the value is there. */
  read(word: string): ((value: string) => void) | null {
    const [, flag = '', given = ''] =
      /^(-[ph]|--(?:publish|name|hostname|network-alias)(?==|$))=?(.*)$/.exec(word) ?? [];
    if (flag === '') return null;
    const take = (value: string) => {
      if (/^--?p/.test(flag)) this.publish(value);
      else this.names.add(value);
    };
    if (given === '') return take;
    take(given);
    return null;
  }
}

/** The containers of a text, by the place that says what runs in them. */
export type Containers = ReadonlyMap<string, Container>;

/** An endpoint inside the containers' network, and where it is published; null when it is not. */
export interface InsideEndpoint {
  readonly host: string;
  readonly port: number;
  readonly published: string | null;
}

/** The containers of a compose file, by their services; none for another text. */
export function containersOf(entries: readonly Entry[]): Map<string, Container> {
  const found = new Map<string, Container>();
  const long = new Map<string, Map<string, string>>();
  for (const { path, value } of entries) {
    const [top, name, field, item, part] = path;
    if (top !== 'services' || name === undefined) continue;
    const container = found.get(name) ?? new Container();
    found.set(name, container);
    container.names.add(name);
    if (field === 'container_name' || field === 'hostname') container.names.add(plain(value));
    if (field !== 'ports' || item === undefined) continue;
    if (part === undefined) container.publish(plain(value));
    else {
      const key = `${name}\n${item}`;
      const said = long.get(key) ?? new Map<string, string>();
      long.set(key, said.set(part, plain(value)));
      const [ip, host, target] = ['host_ip', 'published', 'target'].map((each) => said.get(each));
      if (host && target) container.publish(`${ip ? `${ip}:` : ''}${host}:${target}`);
    }
  }
  return found;
}

/**
 * Where an endpoint leads that names a container; null for one that this machine may reach as it is. The address of
 * the container itself, such as 0.0.0.0 or localhost, is that of the one at `place`, or else of the only one that
 * publishes the port.
 */
export function insideOf(endpoint: string, containers: Containers, place: string): InsideEndpoint | null {
  const [, host = '', digits = ''] = /^[a-z]+:\/\/(\[[^\]]*\]|[^/:]+):(\d+)\/?$/i.exec(endpoint) ?? [];
  const port = Number(digits);
  if (containers.size > MAX_CONTAINERS) return null;
  const all = [...containers.values()];
  const named = all.find(({ names }) => names.has(host));
  if (named) return { host, port, published: named.published(port) };
  if (!isOwn(host)) return null;
  const own = containers.get(place);
  const [published, ...others] = (own ? [own] : all).flatMap((each) => each.published(port) ?? []);
  return published === undefined || others.length > 0 ? null : { host, port, published };
}

/** The host at which this machine reaches a port that is bound to `ip`; '' stands for any address. */
export function reachedAt(ip: string): string {
  return ip === '' || isOwn(ip) ? '127.0.0.1' : ip;
}

function isOwn(host: string): boolean {
  return isLoopback(host) || host === '0.0.0.0' || host === '[::]';
}

/** With the variables that have a default replaced by it. */
function plain(value: string): string {
  const [word] = shellWords(`"${value}"`, new Scope());
  return typeof word === 'object' ? word.text : value;
}
