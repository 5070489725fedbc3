import { defaultTuning } from '@shared/contract/local';
import type {
  ClientAction,
  ClientEvent,
  Pattern,
  PlayClient,
  PlaygroundState,
} from '@shared/contract/playground';
import { expect } from 'vitest';
import { readKeys } from '../../../src-main/etcd/watch/mirror';
import type { EngineServices } from '../../../src-main/services';
import { rangeOf } from '../../../src-main/patterns/sites/range';
import { withServices } from '../drills';
import type { EtcdFolder } from '../etcd/etcd';
import { until } from '../until';

/** Runs `use` with a playground on a new cluster, and proves that stopping it leaves no key and no process. */
export function withPlayground(
  etcd: EtcdFolder,
  size: number,
  pattern: Pattern,
  use: (play: Awaited<ReturnType<typeof start>>) => Promise<void>,
): Promise<void> {
  const run = async (services: EngineServices) => {
    const play = await start(services, size, pattern);
    await use(play);
    const { state } = play.playground;
    expect(await services.patterns.get(play.connection).stop(pattern)).toBe(true);
    for (const { pid } of state.clients)
      if (pid !== null) expect(() => process.kill(pid, 0)).toThrow('ESRCH');
    expect((await readKeys(play.etcd, rangeOf(state))).keys.size).toBe(0);
  };
  return withServices(etcd, run);
}

async function start(
  { clusters, connections, patterns, timelines }: EngineServices,
  size: number,
  pattern: Pattern,
) {
  const cluster = await clusters.create({
    name: 'play',
    size,
    etcdPath: null,
    tuning: defaultTuning,
    firstPort: null,
  });
  const connection = { kind: 'local', cluster } as const;
  const leader = () => until('a leader', () => clusters.observer(cluster).state.value.leader?.name);
  await leader();
  await patterns.get(connection).start(pattern);
  const playground = patterns.get(connection).playground(pattern);
  const site = patterns.get(connection).sites.hold(playground.sandbox.site).value.state;
  const sees = <T>(find: (state: PlaygroundState) => T) =>
    until(
      () => `${String(find)} in ${JSON.stringify(playground.state)}`,
      () => find(playground.state),
      { deadlineMs: 40_000 },
    );
  const event = (kind: ClientEvent['kind'], client?: string) =>
    sees(({ journal }) =>
      journal
        .flatMap(({ what }) => ('kind' in what ? what : []))
        .find((what) => what.kind === kind && what.client === (client ?? what.client)),
    );
  await sees(({ clients }) =>
    clients.every(({ belief }) => belief.key !== null || belief.phase === 'watching'),
  );
  return {
    clusters,
    connection,
    etcd: connections.client(connection),
    playground,
    site,
    leader,
    sees,
    event,
    client: (name: string, isSo: (client: PlayClient) => boolean = () => true) =>
      sees(({ clients }) => clients.find((each) => each.name === name && isSo(each))),
    /** The holder that the resource has seen last. One that has just woken up may still believe that it holds, too. */
    holder: (not = '') =>
      sees(({ clients, resource }) =>
        clients.find(
          ({ name, condition, belief }) =>
            name !== not &&
            condition === 'running' &&
            belief.phase === 'holding' &&
            belief.key?.token === resource.newest,
        ),
      ),
    /** Acts on the holder, or on the first client, and returns its name. */
    hit: async (action: ClientAction) => {
      await playground.act(null, action);
      return (await event(action)).client;
    },
    /** Returns what the story of that failover says of the playground. */
    killLeader: async () => {
      const { timeline } = (await timelines.hold(connection)).value;
      await clusters.killNode(cluster, await leader());
      const facts = () => timeline.stories.at(-1)?.parts.map(({ fact }) => fact);
      return (await sees(() => facts()?.find((fact) => fact.kind === 'testimony'))).testimony;
    },
  };
}
