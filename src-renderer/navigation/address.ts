import { computed, nextTick, onScopeDispose, watch } from 'vue';
import { isSameConnection } from '../connection/choice';
import { useConnection } from '../connection/current';
import { useAreas } from './area';
import { addressOf, type Place, placeAt } from './place';
import { placePartsOf, showPlaceParts } from './place-parts';
import { openArea, shownArea } from './shown-area';

/**
 * Keeps the URL in sync with the window's place until the effect scope ends, so that reload, Back, Forward and shared
 * URLs work.
 */
export function followAddress(): void {
  const areas = useAreas().flatMap(({ id, view }) => (view ? [id] : []));
  const connection = useConnection();
  const place = computed<Place>(() => ({
    area: shownArea.value,
    connection: connection.ref,
    parts: placePartsOf(shownArea.value)?.now() ?? {},
  }));

  /** Whether the change came from the URL, in which case it adds no history entry. */
  let isArrival = true;
  /** The address as it was last read or written. The browser reports another one only a moment after it has changed. */
  let seen = location.hash;
  function arrive(): void {
    seen = location.hash;
    const to = placeAt(location.hash, areas);
    if (!to) return;
    isArrival = true;
    openArea(to.area);
    if (to.connection) connection.select(to.connection);
    const on = to.connection ?? connection.ref;
    if (on) showPlaceParts(to.area, to.parts, on);
    void nextTick(() => tell(false));
  }

  /**
   * Writes the place to the URL. Waits until the connections are known, because the URL may name one that is not loaded
   * yet.
   */
  function tell(isStep: boolean): void {
    if (!connection.ready || location.hash !== seen) return;
    const address = addressOf(place.value);
    if (address !== location.hash) {
      if (isStep && !isArrival) history.pushState(null, '', address);
      else history.replaceState(null, '', address);
    }
    seen = location.hash;
    isArrival = false;
  }

  watch(
    [place, () => connection.ready] as const,
    ([now], [before]) => tell(leadsBack(before, now)),
    // An area that is shown for the first time has added its parts by then.
    { flush: 'post' },
  );
  arrive();
  window.addEventListener('hashchange', arrive);
  onScopeDispose(() => window.removeEventListener('hashchange', arrive));
}

/** Whether the move from `from` to `to` gets a history entry. */
function leadsBack(from: Place, to: Place): boolean {
  if (from.area !== to.area || !isSameConnection(from.connection, to.connection)) return true;
  const steps = placePartsOf(to.area)?.steps ?? [];
  return steps.some((name) => from.parts[name] !== to.parts[name]);
}
