import { describe, expect, it } from 'vitest';
import { LiveKeys } from '../index/live-keys';
import { countPicked } from './picked-count';

const bytes = (text: string) => new TextEncoder().encode(text);

function keysOf(...names: string[]): LiveKeys {
  const keys = new LiveKeys();
  for (const name of names) keys.insert(bytes(name));
  return keys;
}

/** A name that ends with `*` is a folder. */
function paths(names: string[]) {
  return {
    keys: names.filter((name) => !name.endsWith('*')).map(bytes),
    folders: names.filter((name) => name.endsWith('*')).map((name) => bytes(name.slice(0, -1))),
  };
}

describe('the count of picked keys', () => {
  const all = ['a', 'a/', 'a/1', 'a/b/1', 'a/b/2', 'z'];

  it.each([
    { picked: ['a', 'z', 'gone'], except: [], count: 2 },
    { picked: ['*'], except: ['z'], count: 5 },
    { picked: ['a/*', 'a/1', 'a/b/*'], except: [], count: 4 },
    { picked: ['a/*'], except: ['a/', 'z'], count: 3 },
    { picked: ['a/*', 'a/b/2'], except: ['a/b/*'], count: 3 },
  ])('is $count for $picked without $except', ({ picked, except, count }) => {
    expect(countPicked(keysOf(...all), { ...paths(picked), except: paths(except) }).value).toBe(count);
  });

  it('follows the keys', () => {
    const keys = keysOf(...all);
    const count = countPicked(keys, { ...paths(['a/b/*', 'z']), except: paths([]) });
    keys.insert(bytes('a/b/3'));
    expect(count.value).toBe(4);
    keys.delete(bytes('z'));
    expect(count.value).toBe(3);
  });
});
