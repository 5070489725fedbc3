import { computed, onScopeDispose, shallowReactive, toValue, type MaybeRefOrGetter } from 'vue';
import { isShortcut, type KeyPress } from './shortcut';

/** Something the user can do from anywhere: by a shortcut, in the palette, from a menu. */
export interface Command {
  /** Unique, such as `dock.toggle`. */
  readonly id: string;
  /** In the user's words. */
  readonly title: string;
  /** Its heading in the palette. */
  readonly group?: string | undefined;
  /** See `shortcut.ts`. */
  readonly shortcut?: string | undefined;
  /** A second shortcut, which is not displayed. */
  readonly otherShortcut?: string | undefined;
  /** Whether it is one of many similar commands, which the palette lists only after the user types something. */
  readonly searchOnly?: boolean | undefined;
  readonly run: () => void;
  /** Whether it makes sense now. If not, it is hidden and its shortcut does nothing. */
  readonly enabled?: (() => boolean) | undefined;
  /** Why it is impossible now, as a sentence; null when it is possible. The palette shows it with that reason. */
  readonly disabledReason?: (() => string | null) | undefined;
}

const sources = shallowReactive(new Set<MaybeRefOrGetter<readonly Command[]>>());

/** The commands that make sense now, in order of registration; if two share an id, the later one wins. */
export const commands = computed(() => {
  const byId = new Map<string, Command>();
  for (const source of sources) for (const command of toValue(source)) byId.set(command.id, command);
  return [...byId.values()].filter((command) => command.enabled?.() ?? true);
});

/**
 * Adds commands until the effect scope ends. A getter makes them follow the state it reads (such as one
 * command per cluster).
 */
export function registerCommands(source: MaybeRefOrGetter<readonly Command[]>): void {
  sources.add(source);
  onScopeDispose(() => sources.delete(source));
}

const isPossible = ({ disabledReason }: Command) => (disabledReason?.() ?? null) === null;

/** Runs a command by its id; false when it is missing or cannot run now. */
export function runCommand(id: string): boolean {
  const command = commands.value.find((each) => each.id === id && isPossible(each));
  command?.run();
  return command !== undefined;
}

/** Runs the command with this shortcut; false when there is none. */
export function runShortcut(press: KeyPress): boolean {
  const command = commands.value.find(
    (each) =>
      [each.shortcut, each.otherShortcut].some((keys) => keys !== undefined && isShortcut(keys, press)) &&
      isPossible(each),
  );
  command?.run();
  return command !== undefined;
}

/**
 * Listens for shortcuts on the whole window until the effect scope ends. Shortcuts are off while a modal dialog is
 * open.
 */
export function listenForShortcuts(): void {
  const onKeydown = (event: KeyboardEvent) => {
    if (event.defaultPrevented || event.isComposing) return;
    if (document.querySelector('[role="dialog"][data-state="open"]')) return;
    // Plain keys, such as Escape and the arrows, belong to the menu that has the focus.
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey && !/^F\d/.test(event.key);
    if (isPlain && event.target instanceof Element && event.target.closest('[role="menu"], [role="dialog"]'))
      return;
    // A field undoes its own typing.
    const isInField = event.target instanceof Element && event.target.closest('input, textarea, .cm-editor');
    if (isInField && isShortcut('Mod+Z', event)) return;
    if (runShortcut(event)) event.preventDefault();
  };
  window.addEventListener('keydown', onKeydown);
  onScopeDispose(() => window.removeEventListener('keydown', onKeydown));
}
