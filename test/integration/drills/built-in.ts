import { readFileSync } from 'node:fs';
import type { Cluster } from '@shared/contract/local';
import type { Fact } from '@shared/contract/stories';
import { expect, it } from 'vitest';
import { electionsIn, runDrill, scriptOf, timeIn, withServices } from '../../support/drills';
import { type EtcdFolder, etcdFolders } from '../../support/etcd/etcd';

/** What the stories of a drill must tell. */
const told: Readonly<Record<string, readonly Partial<Fact>[]>> = {
  'kill-leader': [{ kind: 'leaves', how: 'killed' }],
  'hang-leader': [{ kind: 'leaves', how: 'paused' }],
  'cut-off-leader': [{ kind: 'leaves', how: 'cut-off' }],
  'split-3-3-3': [{ kind: 'steps-down' }, { kind: 'returns', how: 'healed' }],
  'lose-majority': [{ kind: 'no-quorum' }, { kind: 'returns', how: 'starts' }],
  'rolling-restart': [{ kind: 'hands-over' }],
  patterns: [{ kind: 'testimony' }],
};
/** What its timeline must have. */
const shown: Readonly<Record<string, readonly string[]>> = {
  'replace-member': ['joins'],
  'snapshot-catch-up': ['sends-snapshot', 'restores-snapshot'],
  'flapping-link': ['fault'],
  'failing-disk': ['damaged'],
};

/**
 * Whether the logs show a second election before the first leader was told to stop. That happens when the machine stalls for a second.
 * If the winner has already restarted, nobody hands over.
 */
function isReplacedBeforeItsStop(cluster: Cluster): boolean {
  const [first, second] = electionsIn(cluster);
  const { logFile = '' } = cluster.nodes.find(({ name }) => name === first?.leader) ?? {};
  const [stop] = /^.*received signal; shutting down.*$/m.exec(readFileSync(logFile, 'utf8')) ?? [];
  return second !== undefined && stop !== undefined && second.at < timeIn(stop);
}

/** The versions take turns, so that each of them meets drills of all kinds. */
export function inTurn(index: number): readonly EtcdFolder[] {
  return etcdFolders().filter((_, place, all) => place === index % all.length);
}

/** Tests that a drill that is built in holds all its promises, and leaves nothing. */
export function testDrill(id: string, nodes: number, etcds: readonly EtcdFolder[]): void {
  it.each(etcds)(
    `${id} holds its promises on ${nodes} nodes of etcd $version`,
    { timeout: 240_000 },
    (etcd) =>
      withServices(etcd, async (services) => {
        const script = await scriptOf(id);
        const { drill, report, notes, timeline, cluster } = await runDrill(services, script, nodes);
        const text = (await drill.report('md')) ?? '';
        expect(report.outcome, text).toBe('held');
        expect(text).not.toMatch(/undefined|null|[{}]/);
        const facts = timeline.stories.flatMap(({ parts }) => parts.map(({ fact }) => fact));
        const isOffScript = id === 'rolling-restart' && isReplacedBeforeItsStop(cluster);
        const wanted = isOffScript ? [{ term: electionsIn(cluster)[1]?.term }] : (told[id] ?? []);
        for (const fact of wanted) expect(facts, text).toContainEqual(expect.objectContaining(fact));
        for (const kind of shown[id] ?? [])
          expect(timeline.moments.map(({ what }) => what.kind)).toContain(kind);
        for (const { database } of script.steps.flatMap((step) => step.do))
          if (database) expect(notes).toContainEqual({ kind: 'done', task: database });
        for (const note of notes)
          if (note.kind === 'read')
            expect(note, text).toMatchObject({
              serializable: true,
              linearizable: note.running > nodes / 2,
            });
        await drill.close();
        expect(services.clusters.state.value.clusters).toEqual([]);
      }),
  );
}
