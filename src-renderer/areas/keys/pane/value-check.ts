import { checkedLanguage, type Mistake } from '@shared/contract/values';
import { repeatedName } from '@shared/values/json';
import * as v from 'valibot';
import { onScopeDispose, type Ref, shallowRef, watch } from 'vue';
import { inTurn } from '../../../i18n/list';
import { t, type TextKey } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { fromHex } from '../../../values/hex-text';
import { formatJson, jsonMistake, placeOf } from '../../../values/json-text';
import type { ValueMode, ValueText } from '../../../values/value-mode';
import type { Draft } from '../drafts/drafts';

/** What is wrong with a text. */
export interface Problem {
  readonly key: TextKey;
  readonly named: Readonly<Record<string, string | number>>;
  /** Whether the text is invalid and cannot become bytes. */
  readonly blocks: boolean;
}

/** The result of checking a value while the user types. */
export interface ValueCheck {
  readonly problem: Problem | null;
  /** The formatted text, if it differs from the value. */
  readonly laidOut: string | null;
}

const FINE: ValueCheck = { problem: null, laidOut: null };

/** Malformed hex cannot be saved. Malformed JSON can, and is only flagged. */
export function checkValue({ text, as }: ValueText, mode: ValueMode): ValueCheck {
  if (as === 'formatted') return { problem: null, laidOut: text };
  if (as === 'escaped' || as === 'converted') return FINE;
  if (mode === 'hex') {
    const read = fromHex(text);
    if (read.ok) return FINE;
    const key: TextKey = read.found.length === 1 ? 'keys.value.invalidHexEnd' : 'keys.value.invalidHex';
    const named = { ...placeOf(text, read.at), found: read.found };
    return { problem: { key, named, blocks: true }, laidOut: null };
  }
  if (mode !== 'json' || text.trim() === '') return FINE;
  const read = formatJson(text);
  if (!read.ok) return { problem: jsonProblem(text, read.at), laidOut: null };
  // A formatted view can still be made the stored layout.
  return {
    problem: jsonProblem(text, null),
    laidOut: read.text === text && as === 'exact' ? null : read.text,
  };
}

const BOM = '\ufeff';

/** What is wrong with a JSON text whose syntax error is `at`, or which has none. */
function jsonProblem(text: string, at: number | null): Problem | null {
  if (at !== null) {
    const detail = text.startsWith(BOM) ? t('values.byteOrderMark') : null;
    return invalid(text, 'json', { at, detail });
  }
  const repeated = repeatedName(text);
  if (!repeated) return null;
  const named = { ...placeOf(text, repeated.at), name: repeated.name };
  return { key: 'values.twice.problem', named, blocks: false };
}

function detailOf({ detail, repeated }: Mistake): string {
  return repeated ? t('values.repeated', { name: detail ?? '' }) : (detail ?? '');
}

function invalid(text: string, mode: ValueMode, mistake: Mistake): Problem {
  const named = {
    ...placeOf(text, mistake.at ?? 0),
    language: t(`keys.value.modes.${mode}`),
    detail: detailOf(mistake),
  };
  return { key: 'keys.value.invalid', named, blocks: false };
}

/** The other languages are checked by the engine. A text that it cannot check is not flagged. */
async function checkInEngine(text: string, language: ValueMode, signal?: AbortSignal): Promise<ValueCheck> {
  if (!v.is(checkedLanguage, language)) return FINE;
  return engine.values.check({ language, text }, signal && { signal }).then(
    ({ mistake, formatted }) => ({
      problem: mistake && invalid(text, language, mistake),
      laidOut: formatted,
    }),
    () => FINE,
  );
}

/** Why a draft is not valid in its language; null when it is, or when it is empty. */
export async function problemIn({ mode, text }: Draft): Promise<Problem | null> {
  if (mode !== 'json') return (await checkInEngine(text, mode)).problem;
  return text.trim() === '' ? null : jsonProblem(text, jsonMistake(text));
}

/** Says why an edit of a decoded value cannot be encoded. */
export function encodeErrorText({ text, decoded }: Draft, mistake: Mistake): string {
  const { at, detail, expected } = mistake;
  const name = decoded?.steps.at(-1) ?? 'stored';
  const named = { ...placeOf(text, at ?? 0), format: t(`values.formats.${name}`) };
  if (expected !== undefined)
    return t(expected === null ? 'values.noField' : 'values.wrongField', {
      ...named,
      field: detail ?? '',
      expected: expected ?? '',
    });
  return inTurn([
    t(at === null ? 'values.misfit' : 'values.misfitAt', named),
    ...(detail ? [detailOf(mistake)] : []),
  ]);
}

/** Up to this length, a check takes under 10 ms and runs at each keystroke (measured: 100 ms per MB). */
const AT_ONCE = 50_000;
const PAUSE_MS = 300;

/** Checks the text at once when it is short; when it is long, after it is shown and when the user pauses typing. */
export function useValueCheck(of: () => readonly [ValueText, ValueMode]): Readonly<Ref<ValueCheck>> {
  const check = shallowRef<ValueCheck>(FINE);
  const abort = new AbortController();
  onScopeDispose(() => abort.abort());
  /** One check at a time: each carries the whole text, and on a slow link a save would wait behind all of them. */
  let last = Promise.resolve();
  watch(
    of,
    ([shown, mode], before, onCleanup) => {
      const isRemote = v.is(checkedLanguage, mode);
      if (shown.text.length <= AT_ONCE && !isRemote) {
        check.value = checkValue(shown, mode);
        return;
      }
      // What was said of the text in another mode does not hold in this one.
      if (before === undefined || before[1] !== mode) check.value = FINE;
      let isCurrent = true;
      const remotely = async () => {
        const found = isCurrent ? await checkInEngine(shown.text, mode, abort.signal) : FINE;
        if (isCurrent) check.value = found;
      };
      const timer = setTimeout(
        () => (isRemote ? void (last = last.then(remotely)) : (check.value = checkValue(shown, mode))),
        PAUSE_MS,
      );
      onCleanup(() => {
        clearTimeout(timer);
        isCurrent = false;
      });
    },
    { immediate: true },
  );
  return check;
}

/** The text of this moment, formatted: the last check may be of an earlier one. null when there is nothing to format. */
export async function formatted(shown: ValueText, mode: ValueMode): Promise<string | null> {
  return checkValue(shown, mode).laidOut ?? (await checkInEngine(shown.text, mode)).laidOut;
}
