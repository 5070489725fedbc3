import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCli } from '../../support/cli';
import { shellUser } from '../../support/shell-user';

type User = Awaited<ReturnType<typeof shellUser>>;

/** A folder called `shop` with a cluster file. */
async function project(user: User, parent: string, yaml: string) {
  const cwd = join(user.home.folder, parent, 'shop');
  await mkdir(cwd, { recursive: true });
  const write = (text: string, name = 'quorate.yaml') => writeFile(join(cwd, name), text);
  await write(yaml);
  const quorate = (...args: string[]) => runCli(args, { env: user.env, cwd });
  const etcdctl = async (line: string) =>
    (await user.sh(`cd '${cwd}'\neval "$(quorate env)"\netcdctl ${line}`)).trim();
  return { cwd, write, quorate, etcdctl, get: (key: string) => etcdctl(`get ${key} --print-value-only`) };
}

const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });

it('up builds the file once, and a reset rebuilds it only when the file and its imports are fine', async () => {
  const user = await shellUser();
  const yaml = (vat: string) =>
    `nodes: 1\nkeys:\n  - { file: app.json, prefix: /app/ }\n  - values: { /vat: ${vat} }`;
  const { write, quorate, etcdctl, get } = await project(user, 'a', yaml('0.20'));
  await write('{ "db": { "port": 5432 } }', 'app.json');
  const first = JSON.parse((await quorate('up', '--json')).stdout) as { endpoints: string[] };
  expect(await etcdctl('get / --prefix')).toBe('/app/db/port\n5432\n/vat\n0.20');
  await etcdctl('put /vat mine');

  await write(yaml('0.10'));
  expect(await quorate('up')).toMatchObject({ code: 0, stderr: expect.stringContaining('has changed') });
  await write('{\n"db": }', 'app.json');
  expect(await quorate('up', '--reset')).toMatchObject(refusal('Line 2 of'));
  expect(await get('/vat')).toBe('mine');

  await write('{ "db": 1 }', 'app.json');
  expect(JSON.parse((await quorate('up', '--reset', '--json')).stdout)).toMatchObject({
    name: 'shop',
    endpoints: first.endpoints,
  });
  expect(await get('/vat')).toBe('0.10');
});

it('a project never uses or deletes the cluster of another one', { tags: ['long'] }, async () => {
  const user = await shellUser();
  const [a, b] = [
    await project(user, 'a', 'nodes: 1\nkeys: { of: a }'),
    await project(user, 'b', 'nodes: 1\nkeys: { of: b }'),
  ];
  await Promise.all([a.quorate('up'), a.quorate('up')]);
  expect(await b.quorate('down', '--delete')).toMatchObject(refusal('No cluster has been built'));
  expect(await b.quorate('up', '--reset', '--name', 'shop')).toMatchObject(refusal('was not built from'));
  expect(await b.quorate('up', '--reset')).toMatchObject({ code: 0 });
  expect([await a.get('of'), await b.get('of')]).toEqual(['a', 'b']);
  expect(
    await user.sh(
      `cd '${a.cwd}'\neval "$(quorate env)"\ncd '${b.cwd}'\neval "$(quorate env)"\netcdctl get of`,
    ),
  ).toBe('of\nb\n');
  await b.quorate('down');
  expect((await user.json('ls')).clusters).toMatchObject([
    { name: 'shop', running: 1 },
    { name: 'shop-1', running: 0 },
  ]);
  expect(await a.quorate('up', '--name', 'shop-1')).toMatchObject({ code: 0 });
});

it(
  'a build that failed leaves nothing, one that was cut short is not complete, and checkpoints stop a reset',
  { tags: ['long'] },
  async () => {
    const user = await shellUser();
    const { write, quorate } = await project(
      user,
      'a',
      'nodes: 1\ntuning:\n  electionMs: 100\n  extraFlags: [--data-dir=x]',
    );
    expect(await quorate('up')).toMatchObject(refusal('Line 3: “electionMs” must be at least 500.\nLine 4:'));
    await write('nodes: 1\ntuning: { extraFlags: [--no-such-flag] }');
    expect(await quorate('up')).toMatchObject(refusal('no-such-flag'));
    expect((await user.json('ls')).clusters).toEqual([]);

    await write('nodes: 1');
    await quorate('up');
    const origin = join((await user.json('ls')).clusters[0]?.folder ?? '', 'origin.json');
    await writeFile(origin, (await readFile(origin, 'utf8')).replace(/"digest": ".*"/, '"digest": null'));
    expect(await quorate('up')).toMatchObject(refusal('was interrupted'));
    expect(await quorate('up', '--reset')).toMatchObject({ code: 0 });
    await quorate('checkpoint', 'seeded');
    await quorate('reset', 'seeded');
    const refused = await quorate('up', '--reset');
    expect(refused).toMatchObject(refusal('checkpoints: seeded.'));
    expect(refused).toMatchObject(refusal('quorate checkpoint --delete'));
    await quorate('checkpoint', '--delete', 'seeded');
    expect(await quorate('up', '--reset')).toMatchObject({ code: 0 });
  },
);

it.each(['none', 'password', 'tls', 'mutual-tls'])(
  'users get their roles with the security %s',
  { tags: ['long'] },
  async (security) => {
    const user = await shellUser(undefined, { APP_PASSWORD: '007' });
    const yaml = `nodes: 1
security: ${security}
keys: { /app/a: 1, /other: 2 }
roles: { app: [{ prefix: /app/, access: read }] }
users:
  root: { password: chosen }
  app: { password: { env: APP_PASSWORD }, roles: [app] }`;
    const { cwd, quorate, get } = await project(user, 'a', yaml);
    expect(await quorate('up')).toMatchObject({ code: 0 });
    expect(await get('/other')).toBe('2');
    const as = (name: string, password: string, key: string) =>
      user.sh(
        `cd '${cwd}'\neval "$(quorate env)"\nETCDCTL_USER=${name} ETCDCTL_PASSWORD=${password} etcdctl get ${key}`,
      );
    expect(await as('app', '007', '/app/a')).toBe('/app/a\n1\n');
    expect(await as('root', 'chosen', '/other')).toBe('/other\n2\n');
    await expect(as('app', '007', '/other')).rejects.toThrow(/permission denied/);
  },
);
