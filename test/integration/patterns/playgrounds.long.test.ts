import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { put } from '../../../src-main/etcd/calls/kv';
import { systemTls } from '../../../src-main/etcd/tls/security';
import type { EngineServices } from '../../../src-main/services';
import { changeConfig } from '../../../src-main/patterns/config/change';
import { withPlayground } from '../../support/patterns/play';
import { withServices } from '../../support/drills';
import { etcdFolders, isLast, startCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { launcher } from '../../support/launcher';
import { allNodes } from '../../support/local-clusters';
import { freePorts } from '../../support/ports';
import { until } from '../../support/until';
import { inTurn } from '../drills/built-in';
import { changesOf } from '../../support/keys/writer';
import { usualSettings } from '../../support/connection-draft';

// Each playground goes through a crashed, a paused and a cut-off client, and the loss of etcd's leader.
vi.setConfig({ testTimeout: 180_000 });

it.each(inTurn(0))(
  'a consumer fails on silent instances only until their leases end, on etcd $version',
  (etcd) =>
    withPlayground(
      etcd,
      3,
      'discovery',
      async ({ playground, site, sees, client, event, hit, killLeader }) => {
        const knows = (count: number) => client('consumer-1', ({ belief }) => belief.known === count);
        playground.add('instance');
        await sees(({ clients }) => clients.every(({ belief }) => belief.answered > 0));
        const addresses = () => site.value.entries.map(({ who }) => who).join();
        const before = await sees(() => site.value.entries.length === 4 && addresses());
        expect(await killLeader()).toMatchObject({ pattern: 'discovery', failed: 0 });

        const [killed, paused, cutOff] = [await hit('kill'), await hit('pause'), await hit('cut-off')];
        expect(site.value.entries).toHaveLength(4);
        for (const name of [killed, paused, cutOff]) await event('expires', name);
        const { answered } = (await knows(1)).belief;
        const { failed } = (await client('consumer-1', ({ belief }) => belief.answered > answered + 5))
          .belief;
        expect(failed).toBeGreaterThan(0);

        await playground.act(killed, 'start');
        await playground.act(paused, 'resume');
        await playground.act(cutOff, 'reconnect');
        expect((await knows(4)).belief.failed).toBe(failed);
        await sees(() => addresses() === before);
        await client(await hit('stop'), ({ condition, isKeyGone }) => condition === 'stopped' && isKeyGone);
      },
    ),
);

it.each(inTurn(1))(
  'apps that were away catch up, and a canary reaches only its apps, on etcd $version',
  (version) =>
    withPlayground(
      version,
      3,
      'config',
      async ({ connection, etcd, playground, site, sees, hit, killLeader }) => {
        const say = (...greetings: string[]) =>
          sees(({ clients }) => clients.every(({ belief }, index) => belief.says === greetings[index]));
        const greet = async (value: string, canary?: string[]) => {
          const { modRevision } = await sees(() =>
            site.value.entries.find(({ name }) => name === 'greeting'),
          );
          const change = {
            connection,
            prefix: playground.state.prefix,
            clusterId: site.value.clusterId,
            edits: [{ name: 'greeting', value, modRevision }],
            canary,
          };
          return (
            await changeConfig(change, {
              client: etcd,
              changes: changesOf(() => etcd),
              commands: { record: () => undefined },
              lease: 0n,
              launcher,
            })
          ).kind;
        };
        expect(await killLeader()).toEqual({ pattern: 'config', watching: 3, of: 3 });
        const [killed, paused, cutOff] = [await hit('kill'), await hit('pause'), await hit('cut-off')];
        playground.add('app');
        await say('Hello', 'Hello', 'Hello', 'Hello');
        expect([await greet(''), await greet('Hi')]).toEqual(['invalid', 'saved']);
        await say('Hello', 'Hello', 'Hello', 'Hi');
        await playground.act(killed, 'start');
        await playground.act(paused, 'resume');
        await playground.act(cutOff, 'reconnect');
        await say('Hi', 'Hi', 'Hi', 'Hi');
        await greet('Ahoy', ['app-2']);
        await say('Hi', 'Ahoy', 'Hi', 'Hi');
      },
    ),
);

it.each(inTurn(2))(
  'a leader that lost its lease goes on believing, and its token stops it, on etcd $version',
  (etcd) =>
    withPlayground(
      etcd,
      3,
      'election',
      async ({ playground, site, sees, client, holder, event, hit, killLeader }) => {
        const first = await hit('proclaim');
        await sees(() => site.value.entries[0]?.who === `${first} #1`);
        expect(await killLeader()).toMatchObject({ client: first, keptLease: true });

        expect(await hit('cut-off')).toBe(first);
        await event('fenced', first);
        await client(first, ({ belief, isKeyGone }) => belief.phase === 'holding' && isKeyGone);
        await playground.act(first, 'reconnect');
        await client(first, ({ belief }) => belief.phase === 'waiting');

        const paused = await hit('pause');
        await holder(paused);
        await playground.act(paused, 'resume');
        await event('learns', paused);
        await client(paused, ({ belief }) => belief.phase === 'waiting');
        await holder(await hit('kill'));

        const resigned = await hit('resign');
        const last = await holder(resigned);
        await client(resigned, ({ belief }) => belief.phase === 'idle');
        await playground.act(resigned, 'campaign');
        await sees(() => site.value.entries.map(({ who }) => who).join() === `${last.name},${resigned}`);
        expect(playground.state.resource.counter).toBe(playground.state.resource.accepted);
      },
    ),
);

it.each(inTurn(2))('a holder keeps its lease while etcd’s leader hangs, on etcd $version', (etcd) =>
  withPlayground(etcd, 3, 'election', async ({ clusters, connection: { cluster }, holder, leader, sees }) => {
    const testimony = (nth: number) =>
      sees(({ journal }) => journal.filter(({ what }) => 'keptLease' in what).at(-nth)?.what);
    await Promise.all([holder(), allNodes(clusters, cluster, 'up')]);
    // Clients ask n1 first. It must be a follower, which hands their renewals on.
    const hung = (await leader()) === 'n3' ? 'n2' : 'n3';
    await clusters.moveLeader(cluster, hung);
    await testimony(1);
    await clusters.pauseNode(cluster, hung);
    expect(await testimony(2)).toMatchObject({ keptLease: true });
    await clusters.killNode(cluster, hung);
  }),
);

it.each(inTurn(3))('a lock loses an update only when tokens are not checked, on etcd $version', (etcd) =>
  withPlayground(etcd, 3, 'lock', async ({ playground, sees, holder, event, hit, killLeader }) => {
    const oversleep = async () => {
      await holder((await holder()).name);
      const paused = await hit('pause');
      await holder(paused);
      await playground.act(paused, 'resume');
      return paused;
    };
    await holder();
    expect(await killLeader()).toMatchObject({ pattern: 'lock', keptLease: true });
    await holder(await hit('kill'));
    const cutOff = await hit('cut-off');
    await holder(cutOff);
    await playground.act(cutOff, 'reconnect');
    await event('fenced', await oversleep());
    const { resource } = playground.state;
    expect(resource).toMatchObject({ counter: resource.accepted, refused: 1, stale: 0 });

    playground.fence(false);
    await event('damages', await oversleep());
    await sees(({ resource: { counter, accepted } }) => counter < accepted);
  }),
);

describe.each(etcdFolders().filter(isLast))('the clients of a playground on etcd $version', (etcd) => {
  /** Blocks the engine for longer than a worker's work takes. */
  const stall = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500);

  it('keep the lock until their write has arrived', () =>
    withPlayground(etcd, 1, 'lock', async ({ playground, holder }) => {
      let { name } = await holder();
      for (let turn = 0; turn < 3; turn++) {
        stall();
        ({ name } = await holder(name));
      }
      expect(playground.state.resource.refused).toBe(0);
    }));

  it('write late after a pause that crosses their write', () =>
    withPlayground(etcd, 1, 'lock', async ({ playground, holder, event, hit }) => {
      await holder((await holder()).name);
      stall();
      const paused = await hit('pause');
      await holder(paused);
      expect(playground.state.resource.refused).toBe(0);
      await playground.act(paused, 'resume');
      await event('fenced', paused);
    }));

  it('follow a node to its new port, also when they were away', () =>
    withPlayground(
      etcd,
      1,
      'config',
      async ({ clusters, connection, etcd: client, playground, sees, hit }) => {
        const [killed, cutOff] = [await hit('kill'), await hit('cut-off')];
        const [port = 0] = await freePorts(2);
        await clusters.moveNode(connection.cluster, 'n1', port);
        await playground.act(killed, 'start');
        await playground.act(cutOff, 'reconnect');
        await until('the node serves', () => client.pick().catch(() => null));
        await put(client, {
          key: Buffer.from(`${playground.state.prefix}greeting`),
          value: Buffer.from('Hi'),
        });
        await sees(({ clients }) => clients.every(({ belief }) => belief.says === 'Hi'));
      },
    ));

  it('sign in as the connection does now', async () => {
    const cluster = await startCluster({ folder: etcd.folder, size: 1 });
    onTestFinished(() => cluster.dispose());
    const draft = {
      ...usualSettings,
      name: 'a',
      colour: 'teal' as const,
      endpoints: [...cluster.endpoints],
      tls: systemTls,
      roundTripMs: 0,
    };
    const use = async ({ remotes, patterns }: EngineServices) => {
      const id = await remotes.save(null, { ...draft, user: null, password: null });
      const own = patterns.get({ kind: 'remote', id });
      await own.start('lock');
      const beliefs = () => own.playground('lock').state.clients.map(({ belief }) => belief);
      await enableAuth(cluster);
      await until('all are refused', () => beliefs().every(({ refusal }) => refusal !== null));
      await remotes.save(id, { ...draft, user: 'root', password: 'secret' });
      await until('none is refused', () => beliefs().every(({ refusal }) => refusal === null));
    };
    await withServices(etcd, use);
  });
});
