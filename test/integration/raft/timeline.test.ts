import { readFileSync } from 'node:fs';
import { isoOf } from '@shared/micros';
import { describe, expect, it } from 'vitest';
import { followStatus } from '../../../src-main/timeline/live/status-feed';
import { Timeline } from '../../../src-main/timeline/timeline';
import { electionsIn, runDrill, scriptOf, timeIn, withServices } from '../../support/drills';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, leader, plan } from '../../support/local-clusters';
import { until } from '../../support/until';

/** Microseconds. */
const AHEAD: Readonly<Record<string, number>> = { n1: 0, n2: 2_500_000, n3: -47_000_000 };
const PREFIXES: Readonly<Record<string, string>> = {
  n1: 'Dec 24 10:00:00 db-1 etcd[812]: ',
  n2: 'etcd-2  | ',
  n3: '[pod/etcd-3/etcd] ',
};

const storiesOf = (timeline: Timeline) => timeline.stories.map((story) => timeline.withClients(story));
/** What logs alone can tell of the elections. */
const votesOf = ({ stories }: Timeline) =>
  stories.map(({ about, leader, parts }) => ({
    about,
    leader,
    won: parts.flatMap(({ fact }) => (fact.kind === 'wins' ? { ...fact, after: null } : [])),
  }));

describe.each(etcdFolders())('on etcd $version', { timeout: 180_000 }, (etcd) => {
  it('a killed leader has the same story live, in its recording, and in a post-mortem of logs with wrong clocks', () =>
    withServices(etcd, async (services) => {
      const { recordings, clusters } = services;
      const { timeline, cluster, connection } = await runDrill(services, await scriptOf('kill-leader'), 3);
      expect(timeline.stories.map(({ leader, to }) => [leader, to])).toEqual(
        electionsIn(cluster).map(({ leader, at }) => [leader, at]),
      );
      await clusters.stop(cluster.id);
      const imported = async (name: string, bytes: Buffer) => {
        const { id, origin } = await recordings.import([{ name, chunks: [bytes] }]);
        return { origin, ...(await recordings.hold(id)).value };
      };

      const { path, from, to } = await recordings.save(connection, 'demo');
      const replay = await imported('demo.quorate', readFileSync(path));
      // The last story, that of the stop, has no end.
      expect(storiesOf(replay.timeline).slice(0, -1)).toEqual(storiesOf(timeline).slice(0, -1));
      for (const pixels of [50, 5000])
        expect(replay.timeline.picture({ from, to, pixels })).toEqual(timeline.picture({ from, to, pixels }));

      const mixed = cluster.nodes.flatMap(({ name, logFile }) =>
        readFileSync(logFile, 'utf8')
          .split('\n')
          .map(
            (line) =>
              (PREFIXES[name] ?? '') +
              line.replace(/"ts":"[^"]+"/, () => `"ts":"${isoOf(timeIn(line) + (AHEAD[name] ?? 0))}"`),
          ),
      );
      const { origin, timeline: found } = await imported('all.log', Buffer.from(mixed.join('\n')));
      expect(votesOf(found)).toEqual(votesOf(timeline));
      const [base, ...others] = origin.kind === 'logs' ? origin.clocks : [];
      expect(others.filter(({ error }) => error !== null)).not.toEqual([]);
      for (const { node, ahead, error, isCorrected } of others) {
        const truth = (AHEAD[node] ?? 0) - (AHEAD[base?.node ?? ''] ?? 0);
        expect(isCorrected).toBe(true);
        expect(Math.abs((ahead ?? Infinity) - truth)).toBeLessThanOrEqual(error ?? 1e6);
      }
    }));

  it('status alone, as of a remote cluster, tells who was lost and who leads, but no votes', () =>
    withServices(etcd, async ({ clusters }) => {
      const id = await clusters.create(plan(3));
      await allNodes(clusters, id, 'up');
      const timeline = new Timeline();
      const following = followStatus(clusters.observer(id).state, timeline);
      const first = await until('a leader is seen', () => timeline.stories.at(-1)?.leader);
      await clusters.killNode(id, first);
      const next = await leader(clusters, id, first);
      const story = await until('the next one is seen', () =>
        timeline.stories.find((each) => each.leader === next && each.about === first),
      );
      expect(story.parts.map(({ fact }) => fact.kind)).toEqual(['no-answer', 'leads']);
      await following.dispose();
    }));
});

describe.each(etcdFolders().slice(-1))('on etcd $version', { timeout: 120_000 }, (etcd) => {
  it('a removal is told, and a new node with the same name is told once', { tags: ['long'] }, () =>
    withServices(etcd, async ({ clusters, timelines }) => {
      const cluster = await clusters.create(plan(3));
      await allNodes(clusters, cluster, 'up');
      const removed = clusters.log(cluster, 'n3');
      await clusters.removeNode(cluster, 'n3');
      await clusters.addNode(cluster, false);
      await allNodes(clusters, cluster, 'up');
      await Promise.all([removed.flush(), clusters.log(cluster, 'n3').flush()]);
      const kinds = timelines
        .of({ kind: 'local', cluster })
        .moments.flatMap(({ node, what }) => (node === 'n3' ? what.kind : []));
      expect(kinds.filter((kind) => kind === 'starts' || kind === 'removed')).toEqual([
        'starts',
        'removed',
        'starts',
      ]);
    }),
  );

  it('a new node is not cut off because a removed node of its name was', { tags: ['long'] }, () =>
    withServices(etcd, async ({ clusters, timelines }) => {
      const id = await clusters.create(plan(3));
      await allNodes(clusters, id, 'up');
      const node = (await leader(clusters, id)) === 'n3' ? 'n2' : 'n3';
      await clusters.disturb(id, { kind: 'cut-off', node });
      await clusters.removeNode(id, node);
      expect(await clusters.addNode(id, true)).toBe(node);
      const timeline = timelines.of({ kind: 'local', cluster: id });
      const from = timeline.end;
      await allNodes(clusters, id, 'up');
      const { lanes } = timeline.picture({ from, to: timeline.end, pixels: 100 });
      expect(lanes.find((lane) => lane.node === node)?.spans.at(-1)).toMatchObject({ isCutOff: false });
    }),
  );
});
