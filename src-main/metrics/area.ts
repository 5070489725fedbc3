import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { METRICS_TIMES } from '@shared/contract/metrics';
import { DisposableStore } from '../base/lifecycle';
import { LiveValue } from '../base/live';
import { PerConnection } from '../base/per-connection';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { Timelines } from '../timeline/timelines';
import type { Metrics } from './metrics';
import { type Pace, Recorder } from './recorder';

interface Needs {
  readonly metrics: Metrics;
  readonly timelines: Pick<Timelines, 'of'>;
}

/** Registers the area of the members' metrics over time. */
export function metricsArea({ metrics, timelines }: Needs, os: Implementer['metrics']) {
  const recorders = new PerConnection((connection) => {
    // The timeline of a remote cluster is fed only while it is shown.
    const timeline = connection.kind === 'local' ? timelines.of(connection) : null;
    return new Recorder(metrics.scraperOf(connection), timeline && (() => timeline.moments));
  }, METRICS_TIMES.history);
  const use = (connection: ConnectionRef, pace: Pace) => {
    const held = new DisposableStore();
    const recorder = held.add(recorders.hold(presentOf(connection))).value;
    held.add(recorder.use(pace));
    return { recorder, held };
  };
  const router = {
    record: os.record.handler(({ input, signal }) =>
      serveLive(new LiveValue(null), signal, use(input.connection, 'hidden').held),
    ),
    watch: os.watch.handler(({ input, signal }) => {
      const { recorder, held } = use(input.connection, 'shown');
      return serveLive(recorder.state, signal, held);
    }),
  };
  return {
    router,
    async retain(isThere) {
      await recorders.retain(isThere);
      await metrics.retain(isThere);
    },
    dispose: () => recorders.dispose(),
  } satisfies Area<unknown>;
}
