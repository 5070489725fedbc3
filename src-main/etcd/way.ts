import type { Address } from '@shared/contract/connections';
import { Failure } from '../base/failure';
import type { DialTarget } from './endpoint';

/**
 * Says where to connect for an endpoint, such as at the local end of a tunnel. TLS and requests still name the endpoint itself.
 * Without a way, an endpoint is dialled at its own address, whatever proxy the environment names.
 */
export interface Way {
  /** Asked before each dial. An endpoint's address never changes. Fails with a failure when it must not be dialled now. */
  addressOf(target: DialTarget): Promise<Address>;
  /** Why the latest connection did not get through to the endpoint; null when nothing is known. */
  problem(target: DialTarget): Failure | null;
}

/** The way through the local ends of a spec. An endpoint without one is never dialled. */
export function wayThrough(localEnds: Readonly<Record<string, Address>>): Way {
  return {
    addressOf: ({ endpoint }) => {
      const end = localEnds[endpoint];
      if (end) return Promise.resolve(end);
      return Promise.reject(
        new Failure('ENDPOINT_UNREACHABLE', { endpoint, reason: { kind: 'no-route-to-host' } }),
      );
    },
    problem: () => null,
  };
}

interface Preparation {
  readonly way?: Way | undefined;
  readonly security: { readonly load?: () => Promise<unknown> };
}

/** Where to open a socket for an endpoint, once its certificates are ready. Fails as the way or the certificates do. */
export async function addressFor(target: DialTarget, { way, security }: Preparation): Promise<Address> {
  if (target.tls) await security.load?.();
  return (await way?.addressOf(target)) ?? target.address;
}
