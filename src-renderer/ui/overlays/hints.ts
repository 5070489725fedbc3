import { shallowRef } from 'vue';

type Explained = HTMLElement | SVGElement;

/** The visible hint: its text, and the element that it explains. */
export interface Hint {
  readonly element: Explained;
  readonly text: string;
}

/** How long the pointer rests before a hint appears. Right after another one it appears at once. */
const REST_MS = 450;
/** Time to move from an element onto its hint, and from one hint to the next without a rest. */
const GRACE_MS = 200;
/** What a click does something to: its hint makes way. */
const CONTROLS = 'button, a, input, select, textarea, [role="option"]';

/**
 * Shows the text in `data-hint` while the pointer is over an element, and while it has the focus if the user moved
 * the focus there by key. Any element can have one: give it a `tabindex` if it cannot have the focus and the text
 * appears nowhere else.
 *
 * The window has one hint, not one for each element: a component for each was half of all components.
 */
export class Hints {
  readonly #shown = shallowRef<Hint | null>(null);
  readonly #changes = new MutationObserver(() => this.#keepUp());
  /** What the pointer is over, whether or not its hint is visible. */
  #under: Explained | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #closedAt = -Infinity;
  /** Whether the last key moved the focus. Otherwise something gave it back, such as a dialog that closed. */
  #isMoving = false;

  /** The visible hint; null for none. Reactive. */
  get shown(): Hint | null {
    return this.#shown.value;
  }

  /** Follows pointer and focus until `signal` aborts. */
  listen(signal: AbortSignal): void {
    const on = <Name extends keyof DocumentEventMap>(
      name: Name,
      take: (event: DocumentEventMap[Name]) => void,
    ) => document.addEventListener(name, take, { capture: true, passive: true, signal });
    // Only a pointer that moves asks for a hint: what appears below a resting one does not.
    on('pointermove', ({ pointerType, buttons, target }) => {
      if (pointerType !== 'touch') this.#over(buttons ? null : target);
    });
    // A pointer that leaves the window comes over nothing else.
    on('pointerout', ({ pointerType, relatedTarget }) => {
      if (pointerType !== 'touch' && !relatedTarget) this.#over(null);
    });
    on('pointerdown', ({ target }) => this.#press(target));
    on('keydown', ({ key }) => {
      this.#isMoving = key === 'Tab' || key.startsWith('Arrow') || key === 'Home' || key === 'End';
      if (key.startsWith('Arrow') || key.startsWith('Page')) this.close();
    });
    on('focusin', ({ target }) => this.#isMoving && hinted(target) === target && this.#show(hinted(target)));
    on('focusout', ({ target }) => target === this.#shown.value?.element && this.close());
    on('scroll', ({ target }) => {
      if (target instanceof Node && target.contains(this.#shown.value?.element ?? null)) this.close();
    });
    signal.addEventListener('abort', () => this.close());
  }

  close(): void {
    clearTimeout(this.#timer);
    if (!this.#shown.value) return;
    this.#changes.disconnect();
    this.#shown.value = null;
    this.#closedAt = performance.now();
  }

  #over(target: EventTarget | null): void {
    const isOnHint = target instanceof Element && target.closest('[data-hint-text]') !== null;
    const element = isOnHint ? (this.#shown.value?.element ?? null) : hinted(target);
    if (element === this.#under) return;
    this.#under = element;
    clearTimeout(this.#timer);
    if (element === null) this.#timer = setTimeout(() => this.close(), GRACE_MS);
    else if (this.#shown.value || performance.now() - this.#closedAt < GRACE_MS) this.#show(element);
    else this.#timer = setTimeout(() => this.#show(element), REST_MS);
  }

  #press(target: EventTarget | null): void {
    this.#isMoving = false;
    const element = hinted(target);
    if (element && !element.closest(CONTROLS)) this.#show(element);
    else this.close();
  }

  #show(element: Explained | null): void {
    clearTimeout(this.#timer);
    const text = element?.dataset['hint'];
    if (!element?.isConnected || !text) return;
    this.#shown.value = { element, text };
    this.#changes.observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-hint'] });
  }

  /** The element may have another text by now, or be gone. */
  #keepUp(): void {
    const hint = this.#shown.value;
    const text = hint?.element.isConnected ? hint.element.dataset['hint'] : undefined;
    if (!hint || !text) this.close();
    else if (text !== hint.text) this.#shown.value = { ...hint, text };
  }
}

/** The nearest element around `target` that has a hint. */
function hinted(target: EventTarget | null): Explained | null {
  return target instanceof Element ? target.closest<Explained>('[data-hint]') : null;
}
