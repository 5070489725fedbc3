import { readRaw } from './export';
import { measureCommand, measureJob, placeOf, planned, PREFIX, SIZES, startNode, withParts } from './stage';

const OTHER = '/b/';
/** One key of this many has another value on the other side. */
const CHANGED_EVERY = 100;

/** Compares two prefixes. The floor is one raw Range with values for each, one after the other. */
export async function compare(): Promise<void> {
  for (const count of SIZES)
    await withParts(async (parts) => {
      const node = await startNode(parts);
      await node.other('guarded', { prefix: PREFIX, count });
      await node.other('guarded', { prefix: OTHER, count, changedEvery: CHANGED_EVERY });
      const floor = (await readRaw(node, PREFIX)) + (await readRaw(node, OTHER));
      await measureJob({ name: `compare.job.${count}`, floor }, async (engine) => {
        const source = await placeOf(engine, node);
        const target = { ...source, prefix: Buffer.from(OTHER) };
        const { counts } = await planned(engine, { kind: 'compare', source, target, remove: true });
        if (counts.changed !== Math.ceil(count / CHANGED_EVERY)) throw new Error(JSON.stringify(counts));
      });
      const args = ['diff', PREFIX, OTHER, '--keys-only', '--endpoints', node.endpoint];
      await measureCommand({ name: `compare.cli.${count}`, floor }, args, 1);
    });
}
