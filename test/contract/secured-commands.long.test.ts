import { expect, it } from 'vitest';
import { shellUser } from '../support/shell-user';

it.each(['password', 'tls', 'mutual-tls'])(
  'up --security %s makes a cluster that etcdctl and the other commands reach after env',
  async (security) => {
    const { quorate, json, sh } = await shellUser();
    expect(await json('up', '--nodes', '1', '--security', security)).toMatchObject({ security });
    const run = (line: string) => sh(`eval "$(quorate env)"; ${line}`);
    await run('etcdctl put a kept');
    expect(await run('quorate status')).toContain('leader');
    expect(await quorate('up', '--security', 'none')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`has the security “${security}”`),
    });
    await quorate('down');
    await json('up');
    expect(await run('etcdctl get a')).toContain('kept');
  },
  120_000,
);
