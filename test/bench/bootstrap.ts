import { type App, e2eHost, launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { TestHome } from '../support/app/home';
import { createByOneClick, healthy } from './cluster';
import { median, print, until, wallClock } from './measure';
import { EtcdProcesses } from './processes';
import { armed, nextClick, statusBarSays } from './window';

const ROUNDS = 5;

/** Milliseconds. */
type Round = Readonly<Record<'spawn' | 'seen' | 'close' | 'bareClose', number>>;

/**
 * Measures from the click on "create" to the last of three processes, and from the last node's /health turning
 * true (polled every 5 ms, independently of the app) to the window showing all three up and a leader. The second
 * can be negative: the app polls the status, which knows the leader a moment before /health does.
 * Also measures closing the app, which stops the nodes; the floor is closing it when they are stopped already.
 */
export async function bootstrap(): Promise<void> {
  const rounds: Round[] = [];
  for (let round = 0; round < ROUNDS; round++) rounds.push(await once());
  const all = (figure: keyof Round) => rounds.map((round) => round[figure]);
  const [spawned, seen] = [all('spawn'), all('seen')];
  print({ name: `bootstrap.spawn.${e2eHost}`, value: median(spawned), unit: 'ms' });
  print({ name: `bootstrap.spawn.worst.${e2eHost}`, value: Math.max(...spawned), unit: 'ms' });
  print({ name: `bootstrap.seen.${e2eHost}`, value: median(seen), unit: 'ms', floor: 0 });
  print({ name: `bootstrap.seen.worst.${e2eHost}`, value: Math.max(...seen), unit: 'ms', floor: 0 });
  const floor = median(all('bareClose'));
  print({ name: `bootstrap.close.${e2eHost}`, value: median(all('close')), unit: 'ms', floor });
}

async function once(): Promise<Round> {
  const home = await TestHome.make();
  const app = await launch(home);
  const processes = new EtcdProcesses(home.data);
  try {
    await app.page.getByRole('button', { name: 'Create a 3-node cluster' }).waitFor();
    const click = nextClick(app.page);
    const shown = statusBarSays(app.page, ['3/3 up', 'leader n']);
    await armed(app.page);
    await createByOneClick(app.page);
    await until(() => (processes.seen.size === 3 ? true : null), 10_000);
    const last = Math.max(...processes.seen.values());
    const turned = await Promise.all(nodesIn(home).map(({ clientPort }) => healthyAt(clientPort)));
    const started = { spawn: last - (await click), seen: (await shown) - Math.max(...turned) };
    return { ...started, close: await timeToClose(app), bareClose: await timeToClose(await launch(home)) };
  } finally {
    processes.dispose();
    await app.close();
    await home.dispose();
  }
}

async function timeToClose(app: App): Promise<number> {
  const began = performance.now();
  await app.close();
  return performance.now() - began;
}

async function healthyAt(port: number): Promise<number> {
  return until(async () => ((await healthy(port)) ? wallClock() : null), 30_000);
}
