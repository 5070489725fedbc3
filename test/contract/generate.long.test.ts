import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { kept } from '../support/for-test';
import { startCommand } from '../support/patterns/programs';
import { shellUser } from '../support/shell-user';
import { savedIn } from '../support/snippets';

it('generate writes a private .env file, and a script whose cluster takes the exported keys', async () => {
  const { quorate, json, sh, env } = await shellUser();
  const folder = await savedIn([]);
  const { endpoints } = await json('up', '--nodes', '1', '--name', 'demo');
  const etcdctl = `set -a; . '${folder}/.env'; etcdctl`;

  expect(await quorate('generate', 'env', '-o', folder)).toMatchObject({ code: 0 });
  expect(statSync(join(folder, '.env')).mode & 0o777).toBe(0o600);
  await sh(`${etcdctl} put a kept`);
  expect(await quorate('generate', 'env', '-o', folder)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('already exists'),
  });

  expect((await quorate('generate', 'script', '-o', folder)).stdout).toContain('sh etcd-demo.sh');
  await sh(`cd '${folder}'; quorate export '' -o keys.jsonl; quorate down`);
  await kept(startCommand(['sh', join(folder, 'etcd-demo.sh')], env)).says(/The cluster runs at/);
  const elsewhere = endpoints.join().replace('127.0.0.1', 'localhost');
  await sh(`cd '${folder}'; quorate import keys.jsonl --yes --endpoints ${elsewhere}`);
  expect(await sh(`${etcdctl} get a`)).toBe('a\nkept\n');
}, 120_000);
