import { CLIENT_PORT, reachedAt } from './containers';

/** A port of a pod or container, and where this machine reaches it. */
export interface Forwarded {
  /** A number, or the name of a service's port. */
  readonly port: string;
  /** `host:port`. */
  readonly address: string;
}

/** The rest of a `kubectl port-forward` command. */
const COMMAND = /\sport-forward[^\S\n]([^\n;|&#>]*)/g;
/** `local:remote`, or one number for both. */
const PORTS = /^(\d+)(?::([\w-]+))?$/;
/** What `kubectl port-forward` and `docker ps` print. */
const OUTSIDE_FIRST = /(?<![\d.])(?<host>(?:\d{1,3}\.){3}\d{1,3}):(?<outside>\d+) ?-> ?(?<port>\d+)/g;
/** What `docker port` prints. */
const INSIDE_FIRST = /^(?<port>\d+)\/tcp -> (?<host>[\d.]+):(?<outside>\d+)/gm;

/**
 * The forwarded ports in a text that lead to etcd: to its usual port, or to one of `knownPorts`. A text that is just
 * one command may forward any port.
 */
export function forwardedIn(text: string, knownPorts: readonly string[]): readonly Forwarded[] {
  const joined = text.replace(/[\\^`]\n/g, ' ').trim();
  const commanded = [...joined.matchAll(COMMAND)].flatMap(([, words = '']) => ofCommand(words));
  if (commanded.length === 1 && !joined.includes('\n') && knownPorts.length === 0) return commanded;
  const ports = new Set([String(CLIENT_PORT), 'client', ...knownPorts]);
  return [...commanded, ...printed(joined)].filter(({ port }) => ports.has(port));
}

function ofCommand(words: string): readonly Forwarded[] {
  const host = reachedAt(/--address[=\s]([\d.]+)/.exec(words)?.[1] ?? '');
  return words.split(/[\s"']+/).flatMap((word) => {
    const [, local, port = local] = PORTS.exec(word) ?? [];
    return port === undefined ? [] : { port, address: `${host}:${local}` };
  });
}

function printed(text: string): readonly Forwarded[] {
  return [...text.matchAll(OUTSIDE_FIRST), ...text.matchAll(INSIDE_FIRST)].map(({ groups }) => {
    const { host = '', outside = '', port = '' } = groups ?? {};
    return { port, address: `${reachedAt(host)}:${outside}` };
  });
}
