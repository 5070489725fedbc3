import { expect, it } from 'vitest';
import { shellUser } from '../support/shell-user';

it('a script starts a cluster, kills its leader, writes to it and deletes it', async () => {
  const { quorate, json, sh } = await shellUser();
  const { endpoints, leader } = await json('up');
  expect(endpoints).toHaveLength(3);

  const killed = await quorate('kill', 'leader');
  expect(killed).toMatchObject({ code: 0, stderr: '' });
  expect(killed.stdout).toMatch(
    new RegExp(
      `^${leader} was killed at [\\d:.]+; n\\d took over [\\d.,]+\\sm?s later \\(term \\d+\\)\n2 of 3 up`,
    ),
  );

  const said = await sh('eval "$(quorate env)"; etcdctl put greeting hello; quorate status');
  expect(said).toMatch(/^OK\ndefault: /);
  expect(said).toMatch(new RegExp(`^${leader} +Down +killed`, 'im'));

  expect(await quorate('down', '--delete')).toMatchObject({
    code: 0,
    stdout: 'Deleted default with its data.\n',
  });
  expect(await quorate('status')).toEqual({
    code: 2,
    stdout: '',
    stderr: 'There is no local cluster.\nStart one with “quorate up”.\n',
  });
});
