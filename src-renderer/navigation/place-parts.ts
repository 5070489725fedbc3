import type { AreaName } from '@shared/contract/contract';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { onScopeDispose, shallowReactive } from 'vue';

type Texts = Readonly<Record<string, string>>;

/** The URL parameters that an area adds to the window's place. */
export interface PlaceParts {
  /** The current parameters, for the connection that is shown. */
  readonly now: () => Texts;
  /** The parameters whose change adds a history entry. Others, such as text being typed, replace the current entry. */
  readonly steps: readonly string[];
  /** Applies the parameters for a connection, which may not be shown yet. Ignores invalid ones. */
  readonly show: (parts: Texts, on: ConnectionRef) => void;
}

const provided = shallowReactive(new Map<AreaName, PlaceParts>());
/** Parameters that wait for their area to be mounted. */
const awaited = new Map<AreaName, Parameters<PlaceParts['show']>>();

/** Registers an area's URL parameters, until the effect scope ends. */
export function providePlaceParts(area: AreaName, parts: PlaceParts): void {
  provided.set(area, parts);
  const wanted = awaited.get(area);
  awaited.delete(area);
  if (wanted) parts.show(...wanted);
  onScopeDispose(() => provided.delete(area), true);
}

/** An area's URL parameters; undefined when it has none. */
export function placePartsOf(area: AreaName): PlaceParts | undefined {
  return provided.get(area);
}

/** Shows these parts of an area now, or when it is first opened. */
export function showPlaceParts(area: AreaName, parts: Texts, on: ConnectionRef): void {
  const known = provided.get(area);
  if (known) known.show(parts, on);
  else awaited.set(area, [parts, on]);
}
