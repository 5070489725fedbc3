import { expect, it } from 'vitest';
import type { Command } from '../actions/commands';
import { matchItems } from '../ui/overlays/palette';
import { paletteItems, recentCommands, remember } from './palette-items';

const command = (id: string, why: string | null = null): Command => ({
  id,
  title: id,
  run: () => undefined,
  disabledReason: () => why,
});
const all = ['theme.toggle', 'keys.remove', 'keys.new', 'leases.grant', 'settings.open'].map((id) =>
  command(id, id === 'keys.remove' ? 'This connection is read-only.' : null),
);

it('what was chosen lately comes first, then what the shown area can do, and last what is impossible, with its reason', () => {
  const items = paletteItems(all, { area: 'keys', recent: ['settings.open', 'gone'] });
  expect(items.map(({ id }) => id)).toEqual([
    'settings.open',
    'keys.new',
    'theme.toggle',
    'leases.grant',
    'keys.remove',
  ]);
  expect(items.at(-1)?.disabledReason).toBe('This connection is read-only.');
});

it('the Cluster area begins with what can be done to the cluster, not with its table', () => {
  const registered = ['members.refresh', 'dock.toggle', 'local.killLeader', 'node.pause'].map((id) =>
    command(id),
  );
  const items = paletteItems(registered, { area: 'members', recent: [] });
  expect(items.map(({ id }) => id)).toEqual([
    'local.killLeader',
    'node.pause',
    'members.refresh',
    'dock.toggle',
  ]);
});

it('the last five choices are remembered, each once', () => {
  for (const id of ['a', 'b', 'c', 'a', 'd', 'e', 'f']) remember(id);
  expect(recentCommands()).toEqual(['f', 'e', 'd', 'a', 'c']);
});

it.each([
  ['backup', ['backups.backUp']],
  ['version', ['local.etcd']],
  ['语言', ['area.settings']],
  ['中文', ['area.settings']],
  ['network partition', ['local.split', 'node.n1.cutOff']],
])('“%s” finds commands whose titles have other words', (typed, found) => {
  const commands = ['backups.backUp', 'local.etcd', 'local.split', 'node.n1.cutOff', 'area.settings'].map(
    (id) => ({
      ...command(id),
      title: '',
    }),
  );
  const items = paletteItems(commands, { area: 'keys', recent: [] });
  expect(matchItems(items, typed).map(({ id }) => id)).toEqual(found);
});
