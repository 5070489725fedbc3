import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { TestHome } from '../support/app/home';
import { askToHandOver } from '../../src-main/control/dial';
import { CLI } from '../support/cli';
import { putAll } from '../support/etcd/put-all';
import { median, print } from './measure';
import {
  etcdctlOf,
  type Node,
  placeOf,
  runQuietly,
  startNode,
  timed,
  untilDone,
  withJobEngine,
  withParts,
} from './transfer/stage';

/** The size of the database; QUORATE_BENCH_MB overrides it. A snapshot's cost does not depend on the number of keys. */
const MB = Number(process.env['QUORATE_BENCH_MB'] ?? 1000);
const ROUNDS = 5;

/**
 * Saves a verified snapshot through the job, through the command with a running engine, and through the command with the start
 * of its engine. The floor is `etcdctl snapshot save`, which verifies nothing. All four take turns.
 */
export async function snapshot(): Promise<void> {
  await withParts(async (parts) => {
    const node = await startNode(parts);
    await fill(node);
    const path = join(node.cluster.data, 'snapshot.db');
    const [etcdctl, endpoints] = etcdctlOf(node.cluster);
    const home = parts.add(await TestHome.make());
    const command = (dataFolder: string) =>
      runQuietly(process.execPath, [CLI, 'snapshot', 'save', path, endpoints], {
        ...home.env(),
        QUORATE_DATA: dataFolder,
      });
    await withJobEngine(async (engine) => {
      const { connection } = await placeOf(engine, node);
      const { dataFolder } = await engine.app.hello();
      const target = { kind: 'path', path, existing: 'keep' } as const;
      const ways = {
        etcdctl: () => runQuietly(etcdctl, [endpoints, 'snapshot', 'save', path]),
        job: async () => untilDone(engine, await engine.backups.save({ connection, target })),
        cli: () => command(dataFolder),
        'cli.cold': () => command(home.data),
      };
      const times = new Map(Object.keys(ways).map((name): [string, number[]] => [name, []]));
      for (let round = 0; round < ROUNDS; round++) {
        for (const [name, way] of Object.entries(ways)) {
          times.get(name)?.push(await timed(way));
          await askToHandOver(home.data, AbortSignal.timeout(20_000));
          await rm(path);
        }
      }
      const floor = median(times.get('etcdctl') ?? []);
      times.delete('etcdctl');
      for (const [name, all] of times)
        print({ name: `snapshot.${name}.${MB}mb`, value: median(all), unit: 'ms', floor });
    });
  });
}

async function fill({ endpoint }: Node): Promise<void> {
  const value = Buffer.alloc(100_000, 'value');
  await putAll(
    endpoint,
    Array.from({ length: MB * 10 }, (_, at) => [`/a/${at}`, value] as const),
  );
}
