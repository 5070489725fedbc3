import { expect, it } from 'vitest';
import { etcdFolders } from '../support/etcd/etcd';
import { flawsInChinese } from '../support/language/chinese';
import { EVERY_WALK, walk } from '../support/screenshots';

// An upgrade needs two versions of etcd.
const walks = Object.entries(EVERY_WALK).filter(
  ([name]) => name !== 'an upgrade' || etcdFolders().length > 1,
);

it.each(walks)(
  'the screens of %s have no English and no clipped text in Chinese',
  { timeout: 1_200_000 },
  async (_, screens) => {
    const seen = new Set<string>();
    await walk(screens, async (page, name) => {
      const flaws = (await flawsInChinese(page)).filter((flaw) => !seen.has(flaw));
      for (const flaw of flaws) seen.add(flaw);
      expect.soft(flaws, name).toEqual([]);
    });
  },
);
