import { toText } from '@shared/bytes';
import { describe, expect, it, vi } from 'vitest';
import { Picks } from '../view/picks';
import { createView } from '../view/view';
import { sourceOf } from './picked-source';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const bytes = (text: string) => new TextEncoder().encode(text);
const connection = { kind: 'local', cluster: 'c1' } as const;
const picksOf = (...names: string[]) =>
  new Picks(null).with(
    names.map((name) => ({ path: bytes(name), isFolder: name.endsWith('/') })),
    true,
  );
const prefixOf = async (picks: Picks) => toText((await sourceOf(connection, createView('c1'), picks)).prefix);

describe('the source of a selection', () => {
  it.each([
    [['/app/db/host'], '/app/db/'],
    [['/app/db/'], '/app/'],
    [['/app/dark', '/app/db/host'], '/app/'],
    [['/app/a', 'b'], ''],
  ])('%j is in the folder %j', async (names, prefix) => {
    expect(await prefixOf(picksOf(...names))).toBe(prefix);
  });

  it("is in the folder whose table's rows are all picked", async () => {
    const rows = picksOf('/app/db/').with([{ path: bytes('/app/db/'), isFolder: false }], false);
    expect(await prefixOf(rows)).toBe('/app/db/');
  });

  it("keeps to the tree's filter, and ends with it", async () => {
    const view = createView('c1');
    view.search('Stale');
    await expect.poll(() => toText(view.filter.value)).toBe('Stale');
    const picks = picksOf('/app/');
    view.picks.value = picks;
    const { selection } = await sourceOf(connection, view, picks);
    expect(selection).toMatchObject({ filter: { text: bytes('Stale'), ignoreCase: false } });
    view.search('');
    await expect.poll(() => view.picks.value).toBeNull();
  });
});
