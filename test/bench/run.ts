import { e2eHost } from '../support/app/app';
import { bootstrap } from './bootstrap';
import { failover } from './failover';
import { idle } from './idle';
import { kills } from './kills';
import { lag } from './lag';
import { leases } from './leases';
import { link } from './link';
import { list } from './scale/list';
import { memory } from './scale/memory';
import { scroll } from './scale/scroll';
import { table } from './scale/table';
import { search } from './scale/search';
import { start } from './start';
import { timeline } from './timeline';
import { value } from './value';
import { watchLocal } from './watch/local';
import { watchRemote } from './watch/remote';
import { soak } from './watch/soak';

const benches: Readonly<Record<string, () => Promise<void>>> = {
  start,
  bootstrap,
  failover,
  idle,
  kills,
  lag,
  leases,
  link,
  list,
  memory,
  scroll,
  table,
  search,
  timeline,
  value,
  'watch.local': watchLocal,
  'watch.remote': watchRemote,
  soak,
};

/** They look into the engine's process, through its socket or a script that Node preloads. Electron has neither. */
const SERVED_ONLY: ReadonlySet<string> = new Set([
  'idle',
  'kills',
  'lag',
  'leases',
  'watch.local',
  'watch.remote',
  'soak',
]);

/** Runs the named benches, or all when none is named, one after the other; `watch` names both of its parts. Returns the exit code. */
export async function run(asked: readonly string[]): Promise<number> {
  const names = asked.flatMap((name) => (name === 'watch' ? ['watch.local', 'watch.remote'] : [name]));
  const unknown = names.filter((name) => !(name in benches));
  if (unknown.length > 0) {
    process.stderr.write(`No bench ${unknown.join(', ')}; there are: ${Object.keys(benches).join(', ')}\n`);
    return 2;
  }
  const served = names.filter((name) => e2eHost === 'desktop' && SERVED_ONLY.has(name));
  if (served.length > 0) {
    process.stderr.write(
      `${served.join(', ')}: only in the headless host, whose event loop can be looked into\n`,
    );
    return 2;
  }
  for (const name of names.length > 0 ? names : Object.keys(benches)) await benches[name]?.();
  return 0;
}
