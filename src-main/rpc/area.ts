import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ResolvedWrite, WriteHandle } from '@shared/contract/base/writes';
import type { AreaName } from '@shared/contract/contract';
import type { Risk } from '../base/host/capabilities';
import type { Implementer } from './implementer';

/** What an area provides to the engine: its procedures, and what to do when connections or the engine go away. */
export interface Area<Router> {
  readonly router: Router;
  /** Disposes of what belongs to connections that are gone. */
  readonly retain?: (isThere: (connection: ConnectionRef) => boolean) => void | Promise<void>;
  /** For a write that names only something of this area: says what it writes, and where. Throws when that is gone. */
  readonly handles?: Partial<
    Record<WriteHandle['kind'], (id: string) => ResolvedWrite | Promise<ResolvedWrite>>
  >;
  /** Whether work that writes to the connection goes on after its call. It may run to its end when the connection is locked. */
  readonly isWriting?: (connection: ConnectionRef) => boolean;
  /** What quitting now would interrupt or lose; null for nothing. */
  readonly risk?: () => Risk | null | Promise<Risk | null>;
  /** Called once, when the engine ends; the areas registered last are disposed of first. */
  readonly dispose?: () => void | Promise<void>;
}

/** Opens an area with the services that all areas share. */
export type OpenArea<EngineServices, Name extends AreaName> = (
  services: EngineServices,
  os: Implementer[Name],
) => Area<unknown> | Promise<Area<unknown>>;
