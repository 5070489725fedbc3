import {
  computed,
  inject,
  type InjectionKey,
  nextTick,
  onScopeDispose,
  provide,
  type Ref,
  shallowReactive,
  watch,
} from 'vue';

interface DialogLock {
  readonly reasons: Set<() => boolean>;
  readonly isLocked: Readonly<Ref<boolean>>;
}
const LOCK: InjectionKey<DialogLock> = Symbol('dialog lock');

/**
 * Whether a dialog's fields are locked, which its busy buttons decide. A locked field cannot keep the focus, so the dialog
 * holds it meanwhile. Then it goes to the field that was refused, or back to where it was.
 */
export function provideDialogLock(dialog: () => HTMLElement | null | undefined): Readonly<Ref<boolean>> {
  const reasons = shallowReactive(new Set<() => boolean>());
  const isLocked = computed(() => [...reasons].some((holds) => holds()));
  provide(LOCK, { reasons, isLocked });

  let before: Element | null = null;
  async function moveFocus(locks: boolean): Promise<void> {
    if (locks && document.activeElement !== dialog()) before = document.activeElement;
    // A form may mark its refused field a few microtasks after its button stops being busy.
    await (locks ? nextTick() : new Promise((resolve) => setTimeout(resolve)));
    const element = dialog();
    if (locks) {
      if (element?.contains(before) && before?.closest(':disabled')) element.focus();
    } else {
      // The first of them that takes the focus keeps it.
      for (const next of [
        element?.querySelector('[aria-invalid=true]'),
        before,
        element?.querySelector('input'),
      ])
        if (next instanceof HTMLElement && element === document.activeElement) next.focus();
    }
  }
  // Before the busy button is disabled: in older versions of Chrome, it loses the focus at once.
  watch(isLocked, moveFocus, { flush: 'sync' });
  return isLocked;
}

/** Locks the fields of the dialog around this component, if it is in one, while `holds` is true. */
export function lockDialogWhile(holds: () => boolean): void {
  const lock = inject(LOCK, null);
  lock?.reasons.add(holds);
  onScopeDispose(() => lock?.reasons.delete(holds));
}

/** Whether the dialog around this component is locked. For a field that is no form control, which a fieldset does not disable. */
export function useDialogLock(): Readonly<Ref<boolean>> | undefined {
  return inject(LOCK, null)?.isLocked;
}
