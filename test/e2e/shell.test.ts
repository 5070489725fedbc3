import { afterEach, beforeEach, expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { expectNothingRuns, processesWith } from '../support/app/leaks';
import { nodeProcesses } from '../support/app/node-processes';
import { runCli, startCli } from '../support/cli';
import { until } from '../support/until';
import { ClusterView } from '../support/views/cluster-view';

// One cluster, driven from the shell and the window at once.

let home: TestHome;

beforeEach(async () => {
  home = await TestHome.make();
});
afterEach(() => home.dispose());

async function quorate(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runCli(args, { env: home.env() });
  expect(code, stderr).toBe(0);
  return stdout;
}

const backgroundHosts = () => processesWith(`background.js ${home.data}`);

it('a cluster from the shell appears in the open window, and each sees what the other does', async () => {
  const app = await launch(home);
  const view = new ClusterView(app.page);
  await app.page.getByRole('button', { name: 'Create a 3-node cluster' }).waitFor();
  await quorate('up');
  expect(backgroundHosts()).toEqual([]);
  const before = await view.untilLed(3);

  const headline = await quorate('kill', 'leader');
  const after = await view.untilLedAfter(before);
  expect(headline).toContain(after.leader);
  await view.story.getByText(`${before.leader} was killed`).waitFor();

  await view.act('Start', before.leader);
  await view.untilLed(3);
  expect(JSON.parse(await quorate('status', '--json'))).toMatchObject({ leader: after.leader });

  await app.close();
  expect(nodeProcesses(home).size).toBe(3);
  await quorate('down');
  await expectNothingRuns(home.folder);
});

it(
  'a window that opens later takes up what runs, with its faults, and the log goes on in the shell',
  { tags: ['long'] },
  async () => {
    await quorate('up');
    await quorate('cut-off', 'n1');
    const nodes = nodeProcesses(home);
    const logs = startCli(['logs', 'n2', '--follow'], { env: home.env() });
    home.closeAtEnd({ close: () => (logs.child.kill(), logs.ended) });
    await until('the log is printed', () => logs.said.stdout !== '');

    const app = await launch(home);
    const view = new ClusterView(app.page);
    const faults = app.page.getByRole('region', { name: 'Faults' });
    await faults.getByText('n1 is cut off').waitFor();
    expect(nodeProcesses(home)).toEqual(nodes);
    await until('the background host has ended', () => backgroundHosts().length === 0);

    await quorate('heal');
    await faults.waitFor({ state: 'detached' });
    await view.untilLed(3);
    await quorate('down');
    await view.untilRing('three stopped nodes', (ring) => ring.every(({ state }) => state === 'stopped'));
    await until('the log tells of the stop', () => logs.said.stdout.includes('received signal'));
  },
);
