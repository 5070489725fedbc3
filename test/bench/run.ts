/** Each is loaded when it runs: a browser's driver in the heap would lengthen the collections of those that need none. */
const benches: Readonly<Record<string, () => Promise<void>>> = {
  start: async () => (await import('./start')).start(),
  bootstrap: async () => (await import('./bootstrap')).bootstrap(),
  cli: async () => (await import('./cli')).cli(),
  export: async () => (await import('./transfer/export')).exportKeys(),
  import: async () => (await import('./transfer/import')).importKeys(),
  compare: async () => (await import('./transfer/compare')).compare(),
  failover: async () => (await import('./failover')).failover(),
  idle: async () => (await import('./idle')).idle(),
  kills: async () => (await import('./kills')).kills(),
  lag: async () => (await import('./lag')).lag(),
  leases: async () => (await import('./leases')).leases(),
  link: async () => (await import('./link')).link(),
  list: async () => (await import('./scale/list')).list(),
  memory: async () => (await import('./scale/memory')).memory(),
  relay: async () => (await import('./relay')).relay(),
  route: async () => (await import('./scale/route')).route(),
  run: async () => (await import('./throwaway')).throwaway(),
  scroll: async () => (await import('./scale/scroll')).scroll(),
  strain: async () => (await import('./scale/strain')).strain(),
  table: async () => (await import('./scale/table')).table(),
  snapshot: async () => (await import('./snapshot')).snapshot(),
  offline: async () => (await import('./offline')).offline(),
  usage: async () => (await import('./transfer/usage')).usage(),
  metrics: async () => (await import('./metrics')).metrics(),
  overview: async () => (await import('./overview')).overview(),
  search: async () => (await import('./scale/search')).search(),
  timeline: async () => (await import('./timeline')).timeline(),
  value: async () => (await import('./value')).value(),
  'watch.local': async () => (await import('./watch/local')).watchLocal(),
  'watch.remote': async () => (await import('./watch/remote')).watchRemote(),
  'watch.revision': async () => (await import('./watch/revision')).watchRevision(),
  'watch.many': async () => (await import('./watch/many')).watchMany(),
  soak: async () => (await import('./watch/soak')).soak(),
};

/** They look into the engine's process, through its socket or a script that Node preloads. Electron has neither. */
const SERVED_ONLY: ReadonlySet<string> = new Set([
  'idle',
  'kills',
  'lag',
  'leases',
  'watch.local',
  'watch.remote',
  'watch.many',
  'soak',
]);

/** Runs the named benches, or all when none is named, one after the other; `watch` names all of its parts. Returns the exit code. */
async function run(asked: readonly string[]): Promise<number> {
  const names = asked.flatMap((name) =>
    name === 'watch' ? ['watch.local', 'watch.remote', 'watch.revision', 'watch.many'] : [name],
  );
  const unknown = names.filter((name) => !(name in benches));
  if (unknown.length > 0) {
    process.stderr.write(`No bench ${unknown.join(', ')}; there are: ${Object.keys(benches).join(', ')}\n`);
    return 2;
  }
  const served = names.filter(
    (name) => process.env['QUORATE_E2E_HOST'] === 'desktop' && SERVED_ONLY.has(name),
  );
  if (served.length > 0) {
    process.stderr.write(
      `${served.join(', ')}: only in the headless host, whose event loop can be looked into\n`,
    );
    return 2;
  }
  for (const name of names.length > 0 ? names : Object.keys(benches)) await benches[name]?.();
  return 0;
}

void run(process.argv.slice(2)).then((code) => process.exit(code));
