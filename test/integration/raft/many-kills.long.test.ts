import { expect, it } from 'vitest';
import { electionsIn, manyKills, runDrill, withServices } from '../../support/drills';
import { etcdFolders } from '../../support/etcd/etcd';

const KILLS = 50;

it.each(etcdFolders().slice(-1))(
  'each of 50 kills under load has its story, and nothing is lost, on etcd $version',
  { timeout: 900_000 },
  (etcd) =>
    withServices(etcd, async (services) => {
      const { drill, report, notes, timeline, cluster } = await runDrill(services, manyKills(KILLS), 3);
      expect(report.outcome, (await drill.report('md')) ?? '').toBe('held');

      const victims = notes.flatMap((note) =>
        note.kind === 'did' && note.verb === 'kill' ? note.nodes : [],
      );
      // A busy machine can add an election of its own. While a node is down, that story begins with a follower that left.
      const stories = timeline.stories.filter(
        ({ parts: [first] }) => first?.fact.kind === 'leaves' && first.fact.led !== null,
      );
      expect(victims).toHaveLength(KILLS);
      expect(
        stories.map(({ about }) => about),
        JSON.stringify(stories),
      ).toEqual(victims);
      const elections = electionsIn(cluster);
      for (const story of stories) {
        const [before, won] = [
          elections.findLast(({ at }) => at < story.from),
          elections.find(({ at }) => at > story.from),
        ];
        if (!before || !won) throw new Error('The logs lack an election.');
        const facts = timeline.withClients(story).parts.map(({ node, fact }) => ({ node, ...fact }));
        expect(
          facts.filter(({ kind }) => ['leaves', 'notices', 'wins', 'clients'].includes(kind)),
          JSON.stringify({ story, before, won }),
        ).toMatchObject([
          { node: before.leader, how: 'killed', led: before.term },
          { kind: 'notices' },
          {
            node: won.leader,
            term: won.term,
            votes: won.votes,
            voters: 3,
            after: won.stoodAt - story.from,
            took: won.at - won.stoodAt,
          },
          { lost: 0 },
        ]);
      }
    }),
);
