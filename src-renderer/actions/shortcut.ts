/**
 * Shortcuts are written `Mod+Shift+L`, `Mod+,` or `F5`: modifiers first, then the key as `KeyboardEvent.key` gives
 * it, in any case. `Mod` is Command on a Mac and Control elsewhere.
 */
export interface KeyPress {
  readonly key: string;
  /** The position on the keyboard, such as `KeyN`. */
  readonly code?: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly shiftKey: boolean;
  readonly altKey: boolean;
}

export const isMac = typeof navigator !== 'undefined' && /Mac/.test(navigator.userAgent);

/** Whether a key press matches the shortcut; modifiers that it does not name must be up. */
export function isShortcut(shortcut: string, press: KeyPress, mac = isMac): boolean {
  const parts = partsOf(shortcut);
  const key = parts.at(-1) ?? '';
  const has = (modifier: string) => parts.includes(modifier, 0) && modifier !== key;
  return (
    isKey(key, press, mac) &&
    (mac ? press.metaKey : press.ctrlKey) === has('Mod') &&
    !(mac ? press.ctrlKey : press.metaKey) &&
    (press.shiftKey === has('Shift') || key === '+') &&
    press.altKey === has('Alt')
  );
}

/** The modifiers, then the key, which can be + itself. */
function partsOf(shortcut: string): readonly string[] {
  return shortcut.endsWith('++') ? [...shortcut.slice(0, -2).split('+'), '+'] : shortcut.split('+');
}

/**
 * Plus needs Shift on some keyboards, so the unshifted `=` counts too. On a Mac, Option changes the character of a
 * letter key, so letters are recognised by position there.
 */
function isKey(key: string, press: KeyPress, mac: boolean): boolean {
  if (mac && press.altKey && /^[a-z]$/i.test(key)) return press.code === `Key${key.toUpperCase()}`;
  if (key === '+') return press.key === '+' || press.key === '=';
  return press.key.toLowerCase() === key.toLowerCase();
}

const arrows = { ArrowLeft: '←', ArrowRight: '→' };
const signs: Readonly<Record<string, string>> = { ...arrows, Mod: 'Ctrl' };
const macSigns: Readonly<Record<string, string>> = { ...arrows, Mod: '⌘', Shift: '⇧', Alt: '⌥' };

/** The shortcut as users write it: `Ctrl+Shift+L`, or `⌘⇧L` on a Mac. */
export function shortcutText(shortcut: string, mac = isMac): string {
  const parts = partsOf(shortcut);
  if (mac) return parts.map((part) => macSigns[part] ?? part).join('');
  return parts.map((part) => signs[part] ?? part).join('+');
}
