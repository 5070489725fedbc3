import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { project } from '../support/throwaway';

/** Runs a script with the built library, and returns what it gives to `tell`. */
async function told(script: string): Promise<unknown[]> {
  const { home, folder, expectNothingLeftSoon } = await project();
  const whole = `
    const { startCluster } = require(${JSON.stringify(resolve('out/main/library.js'))});
    const tell = (value) => console.log(JSON.stringify(value));
    const refusal = ({ name, code, message }) => tell({ name, code, message });
    const etcdctl = ({ env }, ...args) => String(child_process.execFileSync('etcdctl', args, { env }));
    (async () => { ${script} })();`;
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', whole], {
    env: home.env(),
    cwd: folder,
  });
  await expectNothingLeftSoon();
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

describe('startCluster', () => {
  it('fails over, and a forgotten stop neither hangs the process nor leaves anything', async () => {
    expect(
      await told(`
        const cluster = await startCluster();
        etcdctl(cluster, 'put', 'a', 'kept');
        const [before, killed, after] = await Promise.all([cluster.leader(), cluster.killLeader(), cluster.leader()]);
        tell([before === killed, cluster.nodes.filter((name) => name !== killed).includes(after)]);
        await cluster.start();
        const url = cluster.endpoints[cluster.nodes.indexOf(killed)];
        tell(etcdctl({ env: { ...cluster.env, ETCDCTL_ENDPOINTS: url } }, 'get', 'a'));`),
    ).toEqual([[true, true], 'a\nkept\n']);
  });

  it('splits, heals, and comes back from a lost quorum', { tags: ['long'] }, async () => {
    expect(
      await told(`
        const cluster = await startCluster({ security: 'password' });
        const [[alone], rest] = await cluster.split(['leader']);
        tell(rest.includes(await cluster.leader()));
        await cluster.heal();
        await cluster.killLeader();
        await cluster.killLeader();
        tell(await cluster.leader());
        await cluster.killLeader().catch(({ code }) => tell(code));
        await cluster.start();
        tell([cluster.user.name, etcdctl(cluster, 'put', 'a', 'b')]);
        await cluster.stop();`),
    ).toEqual([true, null, 'NO_NODE', ['root', 'OK\n']]);
  });

  it('says what is wrong with a call', { tags: ['long'] }, async () => {
    const refusals = await told(`
      for (const options of [{ node: 1 }, { etcd: 3.6 }, { nodes: 0 }])
        await startCluster(options).catch(refusal);
      const cluster = await startCluster({ nodes: 1 });
      await cluster.kill('n2').catch(refusal);
      await cluster.split().catch(refusal);
      await cluster[Symbol.asyncDispose]();
      await cluster.stop();
      await cluster.heal().catch(refusal);`);
    expect(refusals).toEqual(
      [
        ['USAGE', 'cannot take "node".'],
        ['USAGE', 'cannot take 3.6 as etcd.'],
        ['USAGE', '1 to 9 nodes'],
        ['NO_NODE', 'n1'],
        ['NO_LINKS', 'one node'],
        ['STOPPED', 'was stopped'],
      ].map(([code, text = '']) => ({ name: 'QuorateError', code, message: expect.stringContaining(text) })),
    );
  });
});
