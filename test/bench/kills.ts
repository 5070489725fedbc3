import { clientOver, pageSocket, session } from '../contract/transports';
import { TestHome } from '../support/app/home';
import { ServedApp } from '../support/app/served-app';
import { manyKills } from '../support/drills';
import { button } from '../support/screens';
import { residentBytes } from './load';
import { median, print } from './measure';

const KILLS = 50;

/** Measures the engine's memory over the last five of 50 leader kills under load, with the timeline open; the floor is that over the first five. */
export async function kills(): Promise<void> {
  const home = await TestHome.make();
  const app = await ServedApp.launch(home.env());
  home.closeAtEnd(app);
  const socket = pageSocket(await session(app.server.url));
  try {
    const { drills } = await clientOver(socket);
    await drills.start({ script: manyKills(KILLS), nodes: 3, etcdPath: null, isStepwise: false });
    await button(app.page, 'Timeline').click();
    const bytes: number[] = [];
    for await (const { run } of await drills.watch({})) {
      const done =
        run?.steps[0]?.notes.filter((note) => note.kind === 'expected' && note.what === 'healthy') ?? [];
      if (done.length > bytes.length) bytes.push(residentBytes(app.pid));
      if (run?.phase.kind === 'ended' || run?.phase.kind === 'failed') break;
    }
    if (bytes.length < KILLS) throw new Error(`The drill ended after ${bytes.length} kills.`);
    print({
      name: 'kills.memory',
      value: median(bytes.slice(-5)),
      unit: 'bytes',
      floor: median(bytes.slice(0, 5)),
    });
    // V8 still compiles the engine's code during the first kills.
    print({
      name: 'kills.memory.warm',
      value: median(bytes.slice(-5)),
      unit: 'bytes',
      floor: median(bytes.slice(10, 15)),
    });
  } finally {
    socket.terminate();
    await home.dispose();
  }
}
