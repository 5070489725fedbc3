import { MAX_ROWS } from '@shared/contract/base/procedures';
import type { LogRow } from '@shared/contract/logs';
import type { Implementer } from '../rpc/implementer';
import { ListViews } from '../rpc/streams';
import type { NodeLog } from './node-log';
import { LogView, matching } from './view';

/** What runs the nodes whose logs are read. */
interface NodeLogs {
  /** Throws NOT_FOUND. */
  log(cluster: string, node: string): NodeLog;
}

/** Registers the area of local node logs. */
export function logsArea({ clusters }: { readonly clusters: NodeLogs }, os: Implementer['logs']) {
  const views = new ListViews<LogRow>();
  const router = {
    open: os.open.handler(({ input, signal }) =>
      views.open(
        new LogView(
          input.nodes.map((node) => clusters.log(input.cluster, node)),
          matching(input),
        ),
        signal,
      ),
    ),
    rows: os.rows.handler(({ input }) => views.rows(input)),
    lines: os.lines.handler(async ({ input: { cluster, node, from, last } }) => {
      const log = clusters.log(cluster, node);
      await log.flush();
      const first = Math.max(from, log.first, log.next - (last ?? Infinity));
      const rows = Array.from({ length: MAX_ROWS }, (_, index) => log.entry(first + index)?.row ?? []).flat();
      return { rows, next: first + rows.length };
    }),
  };
  return { router };
}
