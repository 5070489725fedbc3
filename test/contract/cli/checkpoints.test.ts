import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shellUser } from '../../support/shell-user';

async function seeded(...flags: string[]) {
  const user = await shellUser();
  await user.quorate('up', ...flags);
  const etcdctl = async (line: string) => (await user.sh(`eval "$(quorate env)"\netcdctl ${line}`)).trim();
  await etcdctl('put /a seeded');
  expect(await user.quorate('checkpoint', 'Seeded')).toMatchObject({ code: 0 });
  await etcdctl('put /a changed');
  const { folder } = (await user.json('ls')).clusters[0];
  const kept = async () =>
    (await readdir(folder, { recursive: true })).filter((path) => /data-\d{14}$/.test(path));
  return { ...user, etcdctl, folder, kept, value: () => etcdctl('get /a --print-value-only') };
}

it('a reset goes back to a checkpoint, tells watchers, keeps no old folders, and can be undone', async () => {
  const { quorate, json, etcdctl, value, kept, folder } = await seeded('--nodes', '1');
  expect(await json('reset', 'seeded')).toMatchObject({
    checkpoint: 'Seeded',
    canUndo: true,
    isRaised: true,
  });
  expect(await value()).toBe('seeded');
  await expect(etcdctl('watch /a --rev 4')).rejects.toThrow(/compacted/);
  expect(await kept()).toEqual([]);

  expect(await quorate('reset', 'before-reset')).toMatchObject({ code: 0 });
  expect(await value()).toBe('changed');
  expect((await readdir(join(folder, 'checkpoints'))).sort()).toEqual(['Seeded.db', 'before-reset.db']);
});

it(
  'names are checked, and a checkpoint is replaced or deleted only when asked',
  { tags: ['long'] },
  async () => {
    const { quorate, json, value } = await seeded('--nodes', '1');
    const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });
    expect(await quorate('checkpoint', 'seeded')).toMatchObject(refusal('--force'));
    expect(await quorate('checkpoint', '../out')).toMatchObject(refusal('letters'));
    expect(await quorate('reset', 'other')).toMatchObject(refusal('Its checkpoints are: Seeded.'));
    await quorate('checkpoint', 'seeded', '--force');
    await quorate('checkpoint', '初始 状态');
    await quorate('reset', 'seeded');
    expect(await value()).toBe('changed');
    await quorate('checkpoint', '--delete', 'SEEDED');
    expect(await json('checkpoint')).toMatchObject({
      checkpoints: [{ name: 'before-reset' }, { name: '初始 状态' }],
    });
  },
);

it.each(['password', 'mutual-tls'])('three nodes with %s go back', { tags: ['long'] }, async (security) => {
  const { json, value } = await seeded('--security', security);
  const { members } = await json('reset', 'seeded');
  expect(members.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
  expect(await value()).toBe('seeded');
});

it('a stopped cluster starts at the checkpoint, and keeps its old data', { tags: ['long'] }, async () => {
  const { quorate, json, value, kept } = await seeded('--nodes', '1');
  await quorate('down');
  expect(await json('reset', 'seeded')).toMatchObject({ canUndo: false });
  expect(await value()).toBe('seeded');
  expect(await kept()).toHaveLength(1);
});
