import { randomInt } from 'node:crypto';
import { isIP } from 'node:net';
import { parseArgs } from 'node:util';
import { texts } from '../base/texts';

export interface ServeOptions {
  /** 0 for any free port. */
  readonly port: number;
  readonly host: string;
  /** Whether pages may open a terminal; anyone with the address then has a shell. */
  readonly terminal: boolean;
  /** Whether to print a line for programs after the one for people. */
  readonly json: boolean;
}

/** What a command line asks for, or why it is wrong. */
export type CommandLine =
  | { readonly kind: 'serve'; readonly options: ServeOptions }
  | { readonly kind: 'help' }
  | { readonly kind: 'wrong'; readonly reason: string };

type Machine = Pick<NodeJS.Process, 'platform' | 'env'>;

/** Parses the command line. Help wins over everything but an option that does not exist. */
export function parseOptions(args: readonly string[], machine: Machine = process): CommandLine {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        port: { type: 'string', default: '0' },
        host: { type: 'string' },
        terminal: { type: 'boolean', default: false },
        json: { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h', default: false },
      },
    });
    if (values.help) return { kind: 'help' };
    const port = /^\d{1,5}$/.test(values.port) ? Number(values.port) : Number.NaN;
    if (!(port <= 65_535)) return wrong(texts.commandLine.notAPort(values.port));
    const host = values.host === 'localhost' ? '127.0.0.1' : (values.host ?? defaultHost(port, machine));
    if (isIP(host) === 0) return wrong(texts.commandLine.notAnAddress(host));
    return { kind: 'serve', options: { port, host, terminal: values.terminal, json: values.json } };
  } catch (error) {
    return wrong(error instanceof Error ? error.message : String(error));
  }
}

/**
 * A server that had our address and port before can leave cached scripts or a service worker in the browser, which then
 * get the session. A random port alone is too easy to guess; one of 16 million loopback addresses is not. We keep
 * 127.0.0.1 on macOS, which has no other, and when the browser may come through a forwarded port.
 */
function defaultHost(port: number, { platform, env }: Machine): string {
  const hasDisplay = ['DISPLAY', 'WAYLAND_DISPLAY'].some((name) => env[name]);
  const isDesktop = platform === 'win32' || (platform === 'linux' && hasDisplay && !env['WSL_DISTRO_NAME']);
  if (port !== 0 || !isDesktop) return '127.0.0.1';
  return [127, randomInt(1, 255), randomInt(1, 255), randomInt(1, 255)].join('.');
}

function wrong(reason: string): CommandLine {
  return { kind: 'wrong', reason };
}
