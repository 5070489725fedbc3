import { expectedClusterOf } from '../etcd/expected-cluster';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { Workloads } from './workloads';

/** Registers the area of workloads. */
export function workloadArea({ workloads }: { readonly workloads: Workloads }, os: Implementer['workload']) {
  const router = {
    watch: os.watch.handler(({ input, signal }) => serveLive(workloads.get(input.connection).state, signal)),
    start: os.start.handler(({ input, signal }) =>
      workloads.get(input.connection).start(input.plan, { ...expectedClusterOf(input), unsent: signal }),
    ),
    stop: os.stop.handler(({ input }) => workloads.get(input.connection).stop()),
    dismiss: os.dismiss.handler(({ input }) => workloads.get(input.connection).dismiss()),
  };
  return {
    router,
    isWriting: (connection) => workloads.find(connection)?.isRunning ?? false,
    retain: (isThere) => workloads.retain(isThere),
  } satisfies Area<unknown>;
}
