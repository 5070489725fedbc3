import type { LogRow } from '@shared/contract/logs';
import { visibleLine } from '@shared/visible-text';
import { type EngineClient, followEngine, withEngine } from '../../src-main/control/client';
import { asJsonLine, fieldsLine } from '../../src-renderer/areas/logs/line';
import { formatClockMs } from '../../src-renderer/words/format';
import type { Invocation, Run } from '../frame/action';
import { FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { type ClusterOptions, findCluster } from './choose-cluster';
import { chooseNode, isRole } from './choose-node';
import { current, membersOf } from './live';

interface Options extends ClusterOptions {
  readonly follow?: boolean;
  readonly tail?: number;
}

interface NodeRef {
  readonly cluster: string;
  readonly node: string;
}

export const logs: Run<Options> = async (invocation) => {
  const { options, output, signal } = invocation;
  // A pipe or a file gets etcd's own format, which `explain` and other tools read.
  const isForReading = process.stdout.isTTY && !output.isJson;
  // These outlast an engine: the next one counts its lines anew, so only their times tell which were printed.
  let chosen: NodeRef | undefined;
  let printedUntil: string | null = null;

  await (options.follow ? followEngine : withEngine)(async (engine) => {
    const ref = (chosen ??= await findNode(engine, invocation));
    let skipUntil = printedUntil;
    let last = skipUntil === null ? (options.tail ?? null) : null;
    let from = 0;
    const printNew = async () => {
      for (;;) {
        const { rows, next } = await engine.logs.lines({ ...ref, from, last }, { signal });
        [from, last] = [next, null];
        if (rows.length === 0) return;
        for (const row of rows) {
          if (skipUntil !== null && (row.at === null || Date.parse(row.at) <= Date.parse(skipUntil)))
            continue;
          skipUntil = null;
          printedUntil = row.at ?? printedUntil;
          output.line(isForReading ? lineOf(row) : asJsonLine(row));
        }
      }
    };
    await printNew();
    if (!options.follow) return;
    const query = { cluster: ref.cluster, nodes: [ref.node], minLevel: 'debug' as const, search: '' };
    const changes = await engine.logs.open(query, { signal });
    while (!(await changes.next()).done) await printNew();
  });
  return FINE;
};

async function findNode(engine: EngineClient, invocation: Invocation<Options>): Promise<NodeRef> {
  const { args, output, signal } = invocation;
  const [target = 'leader'] = args;
  const cluster = await findCluster(engine, invocation);
  const report = await current(membersOf(engine, { kind: 'local', cluster: cluster.id }), signal);
  const { name } = chooseNode(cluster, report, target);
  if (isRole(target) && !output.isJson) output.note(texts.clusters.logs.of(name));
  return { cluster: cluster.id, node: name };
}

/** A line that is not JSON, as in a panic, stays as it is. */
function lineOf(row: LogRow): string {
  if (row.at === null) return row.message;
  const parts = [formatClockMs(row.at), row.level.toUpperCase().padEnd(5), row.message];
  return visibleLine([...parts, fieldsLine(row, Infinity)].join('  ').trimEnd());
}
