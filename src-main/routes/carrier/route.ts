import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import type { HopReport } from '@shared/contract/routes';
import type { Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import type { Log } from '../../base/log';
import type { Environment } from '../../base/programs/user-environment';

/** Secrets by the names of `routeSecretNames`. */
export type RouteSecrets = Readonly<Record<string, string | undefined>>;

export interface RouteServices {
  /** Holds the host keys that the user has trusted. */
  readonly dataFolder: string;
  readonly log: Log;
  /** Supplies HOME, PATH and SSH_AUTH_SOCK; the process's own by default. */
  readonly environment?: Environment;
}

export interface ExecOptions {
  /** The command's standard input, which is the place for a secret. */
  readonly input?: string;
  readonly signal: AbortSignal;
}

export interface ExecResult {
  /** null when a signal ended the command. */
  readonly code: number | null;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/**
 * A way to the addresses of another network. It connects at its first use, and again at the first use after a drop.
 * Its methods fail with the failures of `failures-of-routes.ts`, or with CANCELLED.
 */
export interface OpenRoute extends Disposable {
  /**
   * A private address on this machine that leads to `target`: a Unix socket, or a loopback port on Windows. It stays
   * the same until the route is disposed of. This call connects nowhere; each connection to the address dials anew,
   * and is closed if that fails. A socket is named `host:port` if that fits, because etcdctl verifies that name.
   */
  localEnd(target: Address): Promise<Address>;
  /** Why the latest connection to `target` could not be made; null if it was made, or none was tried. */
  problem(target: Address): Failure | null;
  /** A connection to `target`. The caller destroys it. */
  dial(target: Address, signal: AbortSignal): Promise<Duplex>;
  /** Runs a line in the shell of the SSH host. Keeps 1 MiB of each output. Other routes fail with ROUTE_NEEDS_SSH. */
  exec(command: string, options: ExecOptions): Promise<ExecResult>;
  /**
   * Reports each hop on the way to `target`, up to the first that fails. Whether `target` itself answers is not part
   * of the report. Tries again what was refused before.
   */
  hops(target: Address, signal: AbortSignal): Promise<HopReport[]>;
}

/** `host:port`, or the socket's path. */
export function addressText(address: Address): string {
  if ('path' in address) return address.path;
  return `${address.host.includes(':') ? `[${address.host}]` : address.host}:${address.port}`;
}
