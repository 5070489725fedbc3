/** Landmarks and other parts of the window that can have the focus instead of something that was in them. */
const HOMES = 'header, section, form, main, aside, footer, [role="group"], [role="toolbar"], [role="dialog"]';

const LAYER = 'body > *';

const INSIDE = '-outline-offset-2';

/** Whoever removes something may move the focus, and closing dialogs give it back, within this time. Milliseconds. */
const OTHERS_FIRST_MS = 50;

/** What had the focus. */
interface Visit {
  readonly element: HTMLElement;
  /** What it is in, innermost first. */
  readonly around: readonly HTMLElement[];
  /** The child of the body that it is in: the window's content, a dialog or a menu. */
  readonly layer: Element;
}

/**
 * Keeps the keyboard's place when what has the focus vanishes or becomes disabled by its own action, such as a button that
 * starts what is stopped. A button that can be pressed again gets the focus back; else the nearest part of the window
 * that had it and is still there does, so that Tab goes on from that place. Browsers would go to the start of the page. When
 * a dialog or menu closes, the same holds for what had the focus before it. Does nothing where the focus was moved already,
 * or the user has clicked elsewhere.
 */
export function keepFocus(page: Document = document): void {
  /** The last visit in each layer, latest first. */
  let visits: readonly Visit[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;

  page.addEventListener('focusin', ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    const layer = target.closest(LAYER);
    if (!layer) return;
    const others = visits.filter((each) => each.layer !== layer && each.layer.isConnected);
    visits = [{ element: target, around: ancestorsOf(target), layer }, ...others];
  });
  const forget = ({ target }: Event) => {
    // A click on what has the focus leaves it there, and no `focusin` follows.
    if (!(target instanceof Element) || (!isLost(page) && page.activeElement?.contains(target))) return;
    const layer = target.closest(LAYER);
    visits = layer ? visits.filter((each) => each.layer !== layer) : [];
  };
  page.addEventListener('pointerdown', forget, true);

  const check = () => {
    if (visits.length > 0 && isLost(page)) timer ??= setTimeout(restore, OTHERS_FIRST_MS);
  };
  const restore = () => {
    timer = undefined;
    const last = visits.find(({ layer }) => layer.isConnected);
    if (!last || !isLost(page)) return;
    const { element, around } = last;
    if (!element.isConnected) focusPlace(around.find((each) => each.isConnected && each.matches(HOMES)));
    else if (!element.matches(':disabled')) element.focus();
  };
  new MutationObserver(check).observe(page.body, {
    childList: true,
    subtree: true,
    attributeFilter: ['disabled'],
  });
}

function isLost({ activeElement, body }: Document): boolean {
  return activeElement === null || activeElement === body;
}

function ancestorsOf(element: HTMLElement): HTMLElement[] {
  const parent = element.parentElement;
  return parent ? [parent, ...ancestorsOf(parent)] : [];
}

/** It can only be focused for as long as it is. Its outline is inside, where nothing cuts it. */
function focusPlace(place: HTMLElement | undefined): void {
  if (!place) return;
  if (!place.hasAttribute('tabindex')) {
    place.tabIndex = -1;
    place.classList.add(INSIDE);
    const leave = () => {
      place.removeAttribute('tabindex');
      place.classList.remove(INSIDE);
    };
    place.addEventListener('blur', leave, { once: true });
  }
  place.focus({ preventScroll: true });
}
