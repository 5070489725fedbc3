import { clientOver, pageSocket, session } from '../contract/transports';
import { TestHome } from '../support/app/home';
import { ServedApp } from '../support/app/served-app';
import { manyKills } from '../support/drills';
import { button } from '../support/screens';
import { residentBytes } from './load';
import { median, print } from './measure';

const KILLS = 50;
/** V8 still compiles the engine's code during so many kills. */
const WARM_UP = 15;

/**
 * Measures what 50 leader kills under load add to the engine's memory, with the timeline open: from its start, and once it is
 * warm. Each figure is the median of five kills.
 */
export async function kills(): Promise<void> {
  const home = await TestHome.make();
  const app = await ServedApp.launch(home.env());
  home.closeAtEnd(app);
  const socket = pageSocket(await session(app.server.url));
  try {
    const { drills } = await clientOver(socket);
    await drills.start({ script: manyKills(WARM_UP + KILLS), nodes: 3, etcdPath: null, isStepwise: false });
    await button(app.page, 'Timeline').click();
    const bytes: number[] = [];
    for await (const { run } of await drills.watch({})) {
      const done =
        run?.steps[0]?.notes.filter((note) => note.kind === 'expected' && note.what === 'healthy') ?? [];
      if (done.length > bytes.length) bytes.push(residentBytes(app.pid));
      if (run?.phase.kind === 'ended' || run?.phase.kind === 'failed') break;
    }
    if (bytes.length < WARM_UP + KILLS) throw new Error(`The drill ended after ${bytes.length} kills.`);
    const after = (kills: number) => median(bytes.slice(kills - 5, kills));
    print({ name: 'kills.memory', value: after(KILLS), unit: 'bytes', floor: after(5) });
    print({ name: 'kills.memory.warm', value: after(WARM_UP + KILLS), unit: 'bytes', floor: after(WARM_UP) });
  } finally {
    socket.terminate();
    await home.dispose();
  }
}
