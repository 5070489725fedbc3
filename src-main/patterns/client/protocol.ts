import type { ConnectionSpec } from '@shared/contract/connections';
import type { Belief, ClientAction, ClientEvent, ClientRole } from '@shared/contract/playground';

/* What passes between the engine and the process of a client. A password is in no argument and no variable. */

export interface ClientOrder {
  readonly name: string;
  readonly role: ClientRole;
  readonly prefix: string;
  /** The only cluster that it may write to; any when 0. */
  readonly clusterId: bigint;
  readonly spec: ConnectionSpec;
  /** The name of the key that it had before a restart: an instance comes back at the same address. */
  readonly formerKey: string | null;
}

/** What a client does when it is told to. A byte on its standard input ends a pause. */
export type Told = Exclude<ClientAction, 'start' | 'kill' | 'remove' | 'resume'>;

/** The first message is the order. `counter` answers a `ResourceCall`. `spec` replaces the one in the order. */
export type ToClient =
  | { readonly kind: Told }
  | { readonly kind: 'counter'; readonly counter: number }
  | { readonly kind: 'spec'; readonly spec: ConnectionSpec };

export type FromClient =
  | { readonly kind: 'belief'; readonly belief: Partial<Belief> }
  | { readonly kind: 'event'; readonly event: ClientEvent }
  | ResourceCall;

/** A client reaches the resource even when it is cut off from etcd. */
export type ResourceCall =
  | { readonly kind: 'read'; readonly token: bigint }
  | { readonly kind: 'write'; readonly token: bigint; readonly counter: number };
