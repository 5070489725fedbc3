import { bytesEqual } from '@shared/bytes';
import type { Guard, KeyAsRead, KeyValue } from '@shared/contract/keys';
import { type FormatName, MAX_UNASKED } from '@shared/contract/values';
import type { Decoding, Route } from '../../../values/decoded';
import { isText, readTyped, showValue, type ValueMode, type ValueText } from '../../../values/value-mode';

/** A user's unsaved edit of a key. */
export interface Draft {
  readonly key: Uint8Array;
  /** The key when the edit started; null when it did not exist. A save requires that it is unchanged. */
  readonly base: KeyValue | null;
  readonly mode: ValueMode;
  readonly text: string;
  /** The bytes of the text; null while the text is invalid. */
  readonly bytes: Uint8Array | null;
  /** Whether it began in the formatted view of its value, so that a save changes the value's whitespace, too. */
  readonly reformats: boolean;
  /** For an edit of a decoded value, whose `bytes` must be encoded before a save. */
  readonly decoded?: Decoded | undefined;
}

/** A stored value, and the content that `steps` made of it. */
interface Decoded {
  readonly steps: FormatName[];
  readonly value: Uint8Array;
  readonly content: Uint8Array;
}

/** What an edit keeps of the decoding that it starts from; nothing when there are no steps. */
export function decodedOf(from: Decoding<KeyValue> | null): Decoded | undefined {
  return from?.steps.length ? { steps: from.steps, value: from.of.value, content: from.content } : undefined;
}

/** The bytes that were in the editor before the edit; none for a new key. */
export function originOf({ base, decoded }: Pick<Draft, 'base' | 'decoded'>): Uint8Array | undefined {
  return decoded?.content ?? base?.value;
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
export function textLike({ mode, reformats }: Draft, bytes: Uint8Array): string {
  return showValue(bytes, mode === 'json' && !reformats ? 'text' : mode).text;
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
  return { key, base, mode, text, bytes, reformats: false, decoded };
}

/** The same, but null when the text equals the key's value. */
export function typed(...input: Parameters<typeof asTyped>): Draft | null {
  const draft = asTyped(...input);
  const origin = originOf(draft);
  return origin && draft.bytes && bytesEqual(draft.bytes, origin) ? null : draft;
}

/**
 * The draft after the user changed what is shown; null when nothing is changed any more. An edit that began in
 * the formatted view is undone when its text is that view again: nobody asked for the whitespace alone.
 */
export function edited(
  shown: ValueText,
  ...[key, base, mode, text, decoded]: Parameters<typeof typed>
): Draft | null {
  const reformats = shown.as === 'reformatted' || (shown.as === 'formatted' && text !== shown.text);
  const origin = originOf({ base, decoded });
  const before = reformats && origin ? showValue(origin, mode) : null;
  if (before?.as === 'formatted' && before.text === text) return null;
  const draft = typed(key, base, mode, text, decoded);
  return draft && { ...draft, reformats };
}

/** The draft of a new key with exactly these bytes, in that mode if they are text. */
export function draftWith(key: Uint8Array, value: Uint8Array, mode: ValueMode): Draft {
  const { text } = showValue(value, 'hex');
  const draft: Draft = { key, base: null, mode: 'hex', text, bytes: value, reformats: false };
  return isText(value) ? inMode(draft, mode) : draft;
}

/** The same draft in another mode; unchanged when its text is invalid. */
export function inMode(draft: Draft, mode: ValueMode): Draft {
  if (!draft.bytes) return draft;
  const shown = showValue(draft.bytes, mode);
  // Formatting would be an edit that nobody asked for.
  const text = shown.as === 'formatted' ? showValue(draft.bytes, 'text').text : shown.text;
  return { ...draft, mode, text };
}

/** How a draft is shown: as typed, never formatted automatically. */
export function shownOf({ bytes, mode, text, reformats }: Draft): ValueText {
  // A pasted text stays editable, however many invisible characters it has.
  const escaped =
    bytes !== null && mode !== 'hex' && !isText(bytes) && !bytesEqual(new TextEncoder().encode(text), bytes);
  if (escaped) return { text, as: 'escaped' };
  return { text, as: reformats ? 'reformatted' : 'exact' };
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
