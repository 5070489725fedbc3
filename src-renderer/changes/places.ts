import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { PlanRequest } from '@shared/contract/changes';
import type { KeySource } from '@shared/contract/sources';

/** Where keys are, or where they go. */
export type Place = KeySource;

const NO_PREFIX = new Uint8Array(0);

function placeIn(connection: ConnectionRef, prefix: Uint8Array = NO_PREFIX): Place {
  return { kind: 'connection', connection, prefix };
}

/** Where the keys of a request come from, and where it writes. `known` is the connection for a request that names none. */
export function placesOf(
  request: PlanRequest,
  known: ConnectionRef | null,
): { readonly from: Place | null; readonly to: Place | null } {
  if ('target' in request)
    return { from: request.source, to: placeIn(request.target.connection, request.target.prefix) };
  if (request.kind === 'move')
    return { from: request.source, to: placeIn(request.source.connection, request.to) };
  if ('source' in request) return { from: null, to: request.source };
  const connection = request.kind === 'edit' ? request.connection : known;
  return { from: null, to: connection && placeIn(connection) };
}

/** The same comparison in the other direction; null when the source is a file or the past, which cannot be written. */
export function swapped(request: PlanRequest): PlanRequest | null {
  if (request.kind !== 'compare') return null;
  const { source, target } = request;
  if (source.kind !== 'connection' || source.revision !== undefined || source.selection) return null;
  return {
    ...request,
    source: placeIn(target.connection, target.prefix),
    target: { connection: source.connection, prefix: source.prefix },
  };
}

/** The prefixes at which a job that is not complete would spoil a request, as `UnfinishedJobs` takes them. */
export function touchedBy(request: PlanRequest): { keys: string; target?: string; deletes?: boolean } | null {
  if (!('source' in request)) return null;
  const keys = toText(request.source.prefix);
  if (!('target' in request)) return { keys, deletes: request.kind !== 'lease' };
  const target = toText(request.target.prefix);
  return request.source.kind === 'file' ? { keys: target } : { keys, target };
}
