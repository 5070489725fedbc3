import type { Command } from '../actions/commands';
import { shortcutText } from '../actions/shortcut';
import { inEnglish } from '../i18n/in-english';
import { preferences } from '../settings/preferences';
import type { PaletteItem } from '../ui/overlays/palette';
import { wordsFor } from './command-words';

const STORED = 'quorate.recentCommands';
/** Commands that are remembered. */
const MAX_RECENT = 5;

/** The commands that the user chose lately, the latest first. */
export function recentCommands(): readonly string[] {
  return (preferences.get(STORED) ?? '').split(' ').filter((id) => id !== '');
}

/** Remembers that the user chose a command. */
export function remember(id: string): void {
  const others = recentCommands().filter((each) => each !== id);
  preferences.set(STORED, [id, ...others].slice(0, MAX_RECENT).join(' '));
}

/** Areas whose commands are registered by several parts, by the start of their IDs; what matters most there comes first. */
const parts: Readonly<Record<string, readonly string[]>> = { members: ['local', 'node', 'members'] };
const MAX_PARTS = 10;

/**
 * The entries of the palette: what was chosen lately comes first, then what can be done in the area that is shown, then
 * the rest. What is impossible now comes last, with its reason.
 */
export function paletteItems(
  commands: readonly Command[],
  { area, recent }: { readonly area: string; readonly recent: readonly string[] },
): readonly PaletteItem[] {
  const items = commands.map(({ id, title, group, shortcut, searchOnly, disabledReason }): PaletteItem => {
    const why = disabledReason?.() ?? null;
    const keys = shortcut === undefined ? undefined : shortcutText(shortcut);
    const words = wordsFor(id);
    const keywords = [...words, ...[title, group, ...words].map(inEnglish)].join(' ');
    return { id, title, group, keywords, shortcut: keys, searchOnly, disabledReason: why };
  });
  const rank = ({ id, disabledReason }: PaletteItem) => {
    if (disabledReason) return MAX_RECENT + MAX_PARTS + 1;
    const at = recent.indexOf(id);
    if (at >= 0) return at;
    const own = (parts[area] ?? [area]).indexOf(id.split('.', 1)[0] ?? '');
    return MAX_RECENT + (own < 0 ? MAX_PARTS : own);
  };
  return items.sort((a, b) => rank(a) - rank(b));
}
