import {
  compile,
  createCoreContext,
  registerMessageCompiler,
  resolveValue,
  translate,
} from '@intlify/core-base';
import type { Leaves } from '@shared/language';
import { pluralRule } from '@shared/plural';
import { shown } from '@shared/visible-text';
import { type Spoken, spoken, type Texts } from './language';
import { grouped } from './number';

/** The path of a text, such as `keys.tree.folder`. */
export type TextKey = Leaves<Texts>;

/** The keys of the texts in one group: `TextsIn<'keys.create'>` has `title` in it. */
export type TextsIn<Group extends string> = TextKey extends infer Key
  ? Key extends `${Group}.${infer Rest}`
    ? Rest
    : never
  : never;

/** The values for a text's placeholders, by name. */
export type Named = Readonly<Record<string, unknown>>;

/** A text that is not yet translated: its key, and the values for its placeholders. */
export interface Words {
  readonly key: TextKey;
  readonly named: Named;
}

registerMessageCompiler(compile);

function translatorOf(of: Spoken) {
  const { language, texts } = of;
  return {
    of,
    /** The core of vue-i18n. The command line says these texts too, and must not load Vue for them. */
    context: createCoreContext({
      locale: language,
      messages: { [language]: texts },
      pluralRules: { [language]: pluralRule(language) },
      messageResolver: resolveValue,
    }),
    /** Kept, because drawing a row of a list must cost no lookup of its words: they took a tenth of a busy log's time. */
    kept: new Map<TextKey, string>(),
  };
}

let latest: ReturnType<typeof translatorOf> | undefined;

function translator() {
  const now = spoken();
  return latest?.of === now ? latest : (latest = translatorOf(now));
}

/**
 * The text of a key in the window's language. A key that does not exist does not compile; one that is put together in a
 * template literal is checked for each value that the part in it can have. Call it where the text is shown, in a template, a
 * `computed` or a getter: a text kept in a constant does not follow a switch of the language.
 *
 * @param named The values for its placeholders.
 * @param count Chooses between plural forms; it is `{n}` in the text, with thousands separators, unless `named` says otherwise.
 */
export function t(key: TextKey, named?: Named, count?: number): string {
  if (named === undefined && count === undefined) return plain(key);
  const { context } = translator();
  const visible = shownAll(named ?? {});
  return String(
    count === undefined
      ? translate(context, key, visible)
      : translate(context, key, { n: grouped(count), ...visible }, count),
  );
}

function plain(key: TextKey): string {
  const { context, kept } = translator();
  const text = kept.get(key) ?? String(translate(context, key));
  kept.set(key, text);
  return text;
}

/** A placeholder's value may come from a server, so its invisible characters are written out. */
function shownAll(named: Named): Named {
  return Object.fromEntries(Object.entries(named).map(([name, value]) => [name, shown(value)]));
}
