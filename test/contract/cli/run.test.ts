import { readdir } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { project } from '../../support/throwaway';
import { until } from '../../support/until';

describe('quorate run', () => {
  it('runs the command with the file’s cluster, passes on its stdio and status, and leaves nothing', async () => {
    const { home, run, write, leftovers } = await project();
    await write('quorate.yaml', 'nodes: 1\nkeys:\n  greeting: hello\n');
    const script = 'etcdctl get greeting --print-value-only; cat; echo "$ETCD_ENDPOINTS" "$@"; exit 7';
    const stale = { ETCDCTL_ENDPOINTS: 'unix://other', ETCDCTL_USER: 'someone:else' };
    const ended = await run(['--', 'sh', '-c', script, 'sh', '--json', '--help', '$HOME'], stale, 'typed\n');
    expect(ended).toEqual({
      code: 7,
      stdout: expect.stringMatching(/^hello\ntyped\nhttp:\/\/127\.0\.0\.1:\d+ --json --help \$HOME\n$/),
      stderr: '',
    });
    expect(await leftovers()).toEqual([]);
    expect(await readdir(home.data)).toEqual(['etcd']);
  });

  it('leaves neither the cluster nor the command’s children when it is killed', async () => {
    const { start, spawner, expectNothingLeftSoon } = await project();
    const { child, said } = start(['--nodes', '1', '--', ...spawner]);
    await until('the command runs', () => said.stdout.includes('ready'));
    child.kill('SIGKILL');
    await expectNothingLeftSoon();
  });
});
