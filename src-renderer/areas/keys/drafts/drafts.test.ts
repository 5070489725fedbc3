import type { KeyValue } from '@shared/contract/keys';
import { expect, test } from 'vitest';
import { contentOf, draftWith, edited, guardOf, inMode, isOutdated, shownOf, typed } from './drafts';
import { autoMode, showValue } from '../../../values/value-mode';

const utf8 = (text: string) => new TextEncoder().encode(text);
const key = utf8('/a');
const base: KeyValue = {
  key,
  value: utf8('{"a":1}'),
  createRevision: '2',
  modRevision: '5',
  version: '3',
  lease: null,
};

test('typing makes a draft, and typing what the key has makes it go', () => {
  expect(typed(key, base, 'text', 'other')?.bytes).toEqual(utf8('other'));
  expect(typed(key, base, 'text', '{"a":1}')).toBeNull();
  expect(typed(key, base, 'hex', '7b 22 61 22 3a 31 7d')).toBeNull();
});

test('hex that stands for no bytes is kept as it was typed', () => {
  expect(typed(key, base, 'hex', '7b 2')).toMatchObject({ text: '7b 2', bytes: null });
});

test('a draft of an empty value is a draft, also for a key that is not there', () => {
  expect(typed(key, base, 'text', '')?.bytes).toEqual(utf8(''));
  expect(typed(key, null, 'text', '')?.bytes).toEqual(utf8(''));
});

test('an edit that begins in formatted JSON keeps the stored layout, and can be undone', () => {
  const view = showValue(base.value, 'json');
  const draft = edited(view, key, base, 'json', view.text.replace('1', '2'));
  if (!draft) throw new Error('no draft');
  expect(contentOf(draft)).toEqual(utf8('{"a":2}'));
  expect(inMode(draft, 'text').text).toBe('{"a":2}');
  expect(shownOf(draft).as).toBe('formatted-edit');
  expect(edited(shownOf(draft), key, base, 'json', view.text)).toBeNull();
});

test('formatting alone is an edit when the user asks for it', () => {
  const view = showValue(base.value, 'json');
  const draft = edited({ ...view, as: 'exact' }, key, base, 'json', view.text);
  expect(draft && contentOf(draft)).toEqual(utf8('{\n  "a": 1\n}'));
});

test.each([
  utf8('{"a":1}'),
  utf8('{\n  "a": 1\n}'),
  utf8('\ufeffa\r\n'),
  utf8('\u0000'),
  Uint8Array.of(0x61, 0xff),
])('a new key can begin with exactly the bytes of another: %j', (value) => {
  const draft = draftWith(key, value, autoMode(value));
  expect(shownOf(draft).as).toBe('exact');
  expect(typed(key, null, draft.mode, draft.text)?.bytes).toEqual(Uint8Array.from(value));
});

test('another mode shows the same bytes and lays nothing out', () => {
  const draft = typed(key, base, 'text', '{"b":2}');
  if (!draft) throw new Error('no draft');
  expect(inMode(draft, 'json')).toMatchObject({ mode: 'json', text: '{"b":2}', bytes: draft.bytes });
  expect(inMode(draft, 'hex')).toMatchObject({ mode: 'hex', text: '7b 22 62 22 3a 32 7d' });
});

test('bytes that are no text survive being looked at as text', () => {
  const draft = typed(key, base, 'hex', '61 ff');
  if (!draft) throw new Error('no draft');
  expect(inMode(draft, 'text')).toMatchObject({ text: 'a\\xff', bytes: Uint8Array.of(0x61, 0xff) });
});

test('a text that stands for no bytes stays in its mode', () => {
  const draft = typed(key, base, 'hex', '6');
  if (!draft) throw new Error('no draft');
  expect(inMode(draft, 'text')).toBe(draft);
});

test('a save wants the key as it was when the typing began', () => {
  const { createRevision, modRevision, version, value } = base;
  expect(guardOf({ ...base, clusterId: 'a1' })).toEqual({
    kind: 'unchanged',
    ...{ createRevision, modRevision, version, value, clusterId: 'a1' },
  });
  expect(guardOf({ ...base, value: new Uint8Array(2 ** 20) })).not.toHaveProperty('value');
  expect(guardOf(null)).toEqual({ kind: 'absent' });
});

test('a draft is outdated when the key was written, deleted or created meanwhile', () => {
  const draft = typed(key, base, 'text', 'x');
  const fresh = typed(key, null, 'text', 'x');
  if (!draft || !fresh) throw new Error('no draft');
  expect(isOutdated(draft, base)).toBe(false);
  expect(isOutdated(draft, { ...base, modRevision: '6' })).toBe(true);
  expect(isOutdated(draft, null)).toBe(true);
  // Another history, or another cluster, may have another value at the same mod revision.
  expect(isOutdated(draft, { ...base, value: utf8('{"a":2}') })).toBe(true);
  expect(isOutdated(draft, { ...base, createRevision: '3' })).toBe(true);
  expect(isOutdated(draft, { ...base, version: '4' })).toBe(true);
  const known = typed(key, { ...base, clusterId: 'a1' }, 'text', 'x');
  expect(known && isOutdated(known, { ...base, clusterId: 'b2' })).toBe(true);
  expect(known && isOutdated(known, { ...base, clusterId: 'a1' })).toBe(false);
  expect(isOutdated(fresh, null)).toBe(false);
  expect(isOutdated(fresh, base)).toBe(true);
});
