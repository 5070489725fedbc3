import { bytesEqual } from '@shared/bytes';
import type { Guard, KeyAsRead, KeyValue } from '@shared/contract/keys';
import { type FormatName, MAX_UNASKED } from '@shared/contract/values';
import { type Charset, CHARSETS, hasUtf16Mark, textInCharset } from '@shared/values/charsets';
import type { Decoding, Route } from '../../../values/decoded';
import { inLayoutOf } from '../../../values/json-layout';
import { isText, readTyped, showValue, type ValueMode, type ValueText } from '../../../values/value-mode';

/** A user's unsaved edit of a key. */
export interface Draft {
  readonly key: Uint8Array;
  /** The key when the edit started; null when it did not exist. A save requires that it is unchanged. */
  readonly base: KeyValue | null;
  readonly mode: ValueMode;
  readonly text: string;
  /** The bytes of the text; null while the text is invalid. What a save stores is `contentOf` the draft. */
  readonly bytes: Uint8Array | null;
  /** Whether the text is JSON that was formatted only for reading, so that a save keeps the stored layout. */
  readonly isFormattedView?: boolean | undefined;
  /** Present when `text` shows the bytes in that charset. The text cannot be edited then. */
  readonly charset?: Charset | undefined;
  /** Whether it has secrets that the user has not asked for, from a deleted value or a merge. */
  readonly isHidden?: boolean | undefined;
  /** For an edit of a decoded value, whose `bytes` must be encoded before a save. */
  readonly decoded?: Decoded | undefined;
}

/** A stored value, and the content that `steps` made of it. */
interface Decoded {
  readonly steps: FormatName[];
  readonly value: Uint8Array;
  readonly content: Uint8Array;
  /** Whether a format has written the content, whose layout is then not stored. */
  readonly isGenerated?: boolean;
}

/** What an edit keeps of the decoding that it starts from; nothing when there are no steps. */
export function decodedOf(from: Decoding<KeyValue> | null): Decoded | undefined {
  if (!from?.steps.length) return undefined;
  const { steps, of, content, language } = from;
  return { steps, value: of.value, content, isGenerated: language !== null };
}

/** The bytes that were in the editor before the edit; none for a new key. */
export function originOf({ base, decoded }: Pick<Draft, 'base' | 'decoded'>): Uint8Array | undefined {
  return decoded?.content ?? base?.value;
}

const contents = new WeakMap<Draft, Uint8Array>();

/** What a save stores, before any encoding; null while the text is invalid. Too slow for each keystroke. */
export function contentOf(draft: Draft): Uint8Array | null {
  const origin = originOf(draft);
  if (!draft.isFormattedView || !origin || draft.decoded?.isGenerated) return draft.bytes;
  const content =
    contents.get(draft) ?? new TextEncoder().encode(inLayoutOf(showValue(origin, 'text').text, draft.text));
  contents.set(draft, content);
  return content;
}

/** The route that decodes another value the same way as the draft's. */
export function routeOf({ decoded }: Draft): Route {
  return {
    steps: decoded?.steps ?? [],
    further: false,
    anySize: (decoded?.content.length ?? 0) > MAX_UNASKED,
  };
}

/** Other bytes in the form of a draft's text, to be compared with it. */
export function textLike({ mode, isFormattedView }: Draft, bytes: Uint8Array): string {
  return showValue(bytes, mode === 'json' && !isFormattedView ? 'text' : mode).text;
}

/** The draft of a typed text. */
export function asTyped(
  key: Uint8Array,
  base: KeyValue | null,
  mode: ValueMode,
  text: string,
  decoded?: Decoded,
): Draft {
  const value = readTyped(text, mode);
  const bytes = value.ok ? value.bytes : null;
  return { key, base, mode, text, bytes, decoded };
}

/** The same, but null when the text equals the key's value. */
export function typed(...input: Parameters<typeof asTyped>): Draft | null {
  return unlessUnchanged(asTyped(...input));
}

function unlessUnchanged(draft: Draft): Draft | null {
  const origin = originOf(draft);
  return origin && draft.bytes && bytesEqual(draft.bytes, origin) ? null : draft;
}

/** The draft after the user changed what is shown. */
export function asEdited(shown: ValueText, ...input: Parameters<typeof asTyped>): Draft {
  return { ...asTyped(...input), isFormattedView: shown.as === 'formatted' || shown.as === 'formatted-edit' };
}

/** The same, but null when the text is that of the key's value again, in the view in which the edit began. */
export function edited(...input: Parameters<typeof asEdited>): Draft | null {
  const draft = asEdited(...input);
  const origin = originOf(draft);
  const isUndone = draft.isFormattedView && origin && textLike(draft, origin) === draft.text;
  return isUndone ? null : unlessUnchanged(draft);
}

/**
 * The draft of a text that merges `mine` with the key as it is now; null when the key has all of it. JSON gets the
 * layout of the key, unless `mine` has changed the layout.
 */
export function mergedDraft(mine: Draft, base: Decoding<KeyValue>, merged: string): Draft | null {
  const plain = (bytes: Uint8Array | undefined) => (bytes ? showValue(bytes, 'text').text : '');
  const hasOwnLayout = !mine.isFormattedView && inLayoutOf(plain(originOf(mine)), mine.text) !== mine.text;
  const content = inLayoutOf(hasOwnLayout ? mine.text : plain(base.content), merged);
  const draft = typed(mine.key, base.of, mine.mode, content, decodedOf(base));
  if (!draft?.bytes || !mine.isFormattedView) return draft;
  const { text, as } = showValue(draft.bytes, mine.mode);
  if (as !== 'formatted') return draft;
  return { ...asTyped(mine.key, base.of, mine.mode, text, draft.decoded), isFormattedView: true };
}

/** The draft of a new key with exactly these bytes, in that mode if they are text. */
export function draftWith(key: Uint8Array, value: Uint8Array, mode: ValueMode): Draft {
  const { text } = showValue(value, 'hex');
  const draft: Draft = { key, base: null, mode: 'hex', text, bytes: value };
  if (isText(value)) return inMode(draft, mode);
  return hasUtf16Mark(value) ? inCharset(draft, 'utf16') : draft;
}

/** The same draft in another mode; unchanged when its text is invalid. */
export function inMode(draft: Draft, mode: ValueMode): Draft {
  const bytes = contentOf(draft);
  if (!bytes || (mode === draft.mode && draft.isFormattedView)) return draft;
  if (draft.charset && mode !== 'hex') return { ...draft, mode };
  // Formatting would be an edit that nobody asked for.
  const { text } = showValue(bytes, mode === 'json' ? 'text' : mode);
  return { ...draft, mode, text, bytes, isFormattedView: false, charset: undefined };
}

/** The charsets in which the bytes of a draft can be read, if they are not plain UTF-8. */
export function charsetsOf({ bytes, decoded }: Draft): Charset[] {
  if (!bytes || decoded || (isText(bytes) && !bytes.includes(0))) return [];
  return CHARSETS.filter((charset) => textInCharset(bytes, charset) !== null);
}

/** The same draft with its bytes shown as text in a charset; unchanged when they are not valid in it. */
export function inCharset(draft: Draft, charset: Charset): Draft {
  const text = draft.bytes && textInCharset(draft.bytes, charset);
  return text === null ? draft : { ...draft, mode: 'text', text, charset };
}

/** How a draft is shown: as typed, never formatted automatically. */
export function shownOf({ bytes, mode, text, isFormattedView, charset }: Draft): ValueText {
  if (charset) return { text, as: 'converted' };
  // A pasted text stays editable, however many invisible characters it has.
  const escaped =
    bytes !== null && mode !== 'hex' && !isText(bytes) && !bytesEqual(new TextEncoder().encode(text), bytes);
  if (escaped) return { text, as: 'escaped' };
  return { text, as: isFormattedView ? 'formatted-edit' : 'exact' };
}

/** A guard has the old value only up to this size, because it adds to the request. Bytes. */
const MAX_COMPARED_BYTES = 16 * 1024;

/** The condition for saving a draft over `base`; null for a key that does not exist in the cluster with that ID. */
export function guardOf(base: KeyValue | null, clusterId?: string): Guard {
  if (!base) return { kind: 'absent', clusterId };
  const { value } = base;
  return { kind: 'unchanged', ...asReadOf(base), ...(value.length <= MAX_COMPARED_BYTES && { value }) };
}

/** The fields that the engine compares to check that a key is unchanged. */
export function asReadOf({ createRevision, modRevision, version, clusterId }: KeyValue): KeyAsRead {
  return { createRevision, modRevision, version, clusterId };
}

/** Whether a key was not written in between. In two histories of a cluster, one mod revision may stand for two values. */
export function isUnchanged(before: KeyValue, now: KeyValue): boolean {
  return (
    before.modRevision === now.modRevision &&
    before.createRevision === now.createRevision &&
    before.version === now.version &&
    (before.clusterId ?? now.clusterId) === (now.clusterId ?? before.clusterId) &&
    bytesEqual(before.value, now.value)
  );
}

/** Whether the same mod revision stands for another value now, as after a restore. etcd's guard may then hold. */
export function isReplaced(before: KeyValue, now: KeyValue): boolean {
  return before.modRevision === now.modRevision && !bytesEqual(before.value, now.value);
}

/**
 * Whether the difference from `before` comes from another cluster or history, as after a snapshot restore, and not from
 * a write. `now` is the key, or the revision at which it is absent.
 */
export function isOfOtherHistory(
  before: KeyValue,
  now: Pick<KeyAsRead, 'modRevision' | 'clusterId'>,
): boolean {
  const isOther =
    before.clusterId !== undefined && now.clusterId !== undefined && before.clusterId !== now.clusterId;
  return isOther || BigInt(now.modRevision) <= BigInt(before.modRevision);
}

/** Whether the key in the cluster differs from the one the draft started from. */
export function isOutdated({ base }: Draft, current: KeyValue | null): boolean {
  return base && current ? !isUnchanged(base, current) : base !== current;
}
