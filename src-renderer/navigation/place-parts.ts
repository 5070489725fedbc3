import type { AreaName } from '@shared/contract/contract';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { onScopeDispose, shallowReactive } from 'vue';

type Texts = Readonly<Record<string, string>>;

/** What an area adds to the place of its window, as texts by name. */
export interface PlaceParts {
  /** On the connection that is shown. */
  readonly now: () => Texts;
  /** The names of those that Back leads back to; others, such as a text that is being typed, only follow. */
  readonly steps: readonly string[];
  /** Shows them on a connection that may be shown a little later. What cannot be read changes nothing. */
  readonly show: (parts: Texts, on: ConnectionRef) => void;
}

const provided = shallowReactive(new Map<AreaName, PlaceParts>());
/** What is to be shown as soon as the area is there. */
const awaited = new Map<AreaName, Parameters<PlaceParts['show']>>();

/** Adds what an area says of its place, until the effect scope ends. */
export function providePlaceParts(area: AreaName, parts: PlaceParts): void {
  provided.set(area, parts);
  const wanted = awaited.get(area);
  awaited.delete(area);
  if (wanted) parts.show(...wanted);
  onScopeDispose(() => provided.delete(area), true);
}

/** What an area adds; undefined when it adds nothing. */
export function placePartsOf(area: AreaName): PlaceParts | undefined {
  return provided.get(area);
}

/** Shows these parts of an area now, or when it is first opened. */
export function showPlaceParts(area: AreaName, parts: Texts, on: ConnectionRef): void {
  const known = provided.get(area);
  if (known) known.show(parts, on);
  else awaited.set(area, [parts, on]);
}
