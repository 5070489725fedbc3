import { startsWith } from '@shared/bytes';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_PICKS, Picks } from './picks';

const bytes = (text: string) => new TextEncoder().encode(text);
const key = (name: string) => ({ path: bytes(name), isFolder: false });
const folder = (name: string) => ({ path: bytes(name), isFolder: true });

describe('picked keys', () => {
  it('have a key if the last step that covered it picked it', () => {
    const path = fc.array(fc.constantFrom(0, 47, 255), { maxLength: 3 }).map((each) => Uint8Array.from(each));
    const entries = fc.array(fc.record({ path, isFolder: fc.boolean() }), { maxLength: 3 });
    const property = fc.property(fc.array(fc.tuple(entries, fc.boolean())), path, (steps, asked) => {
      const picks = steps.reduce(
        (before, [those, isPicked]) => before.with(those, isPicked),
        new Picks(null),
      );
      const covering = steps.filter(([those]) =>
        those.some(
          (each) => startsWith(asked, each.path) && (each.isFolder || each.path.length === asked.length),
        ),
      );
      expect(picks.has({ path: asked, isFolder: false })).toBe(covering.at(-1)?.[1] ?? false);
    });
    fc.assert(property, { seed: 74, numRuns: 500 });
  });

  it('name only what differs from the folder around it', () => {
    const picks = new Picks(null)
      .with([key('a/1'), key('é')], true)
      .with([folder('a/'), folder('a/b/'), key('a/2')], true)
      .with([key('a/3'), key('z')], false);
    expect(picks.listed).toEqual({
      keys: [bytes('é')],
      folders: [bytes('a/')],
      except: { keys: [bytes('a/3')], folders: [] },
    });
    expect(picks.with([folder('a/'), key('é')], false).isEmpty).toBe(true);
  });

  it('are too large when their names would not fit in a message', () => {
    const long = Array.from({ length: MAX_PICKS.bytes / 4096 + 1 }, (_, at) =>
      key(String(at).padEnd(4096, '-')),
    );
    expect(new Picks(null).with(long.slice(1), true).isTooLarge).toBe(false);
    expect(new Picks(null).with(long, true).isTooLarge).toBe(true);
  });
});
