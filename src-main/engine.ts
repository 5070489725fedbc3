import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isRunning } from '@shared/local/running';
import { type EngineRouter, openAreas } from './areas';
import { errorText } from './base/failure';
import type { Risk } from './base/host/capabilities';
import { type Disposable, DisposableStore } from './base/lifecycle';
import { derived, type Live } from './base/live';
import type { Log } from './base/log';
import { type EngineServices, type ServicesOptions, openServices } from './services';
import type { Area } from './rpc/area';

export type EngineOptions = ServicesOptions;

/** The names of the clusters that have a running node. */
export interface RunningClusters {
  /** Clusters that stop when the engine is disposed of. */
  readonly ending: readonly string[];
  /** Clusters that keep running. */
  readonly staying: readonly string[];
}

export interface Engine extends Disposable {
  readonly router: EngineRouter;
  /** Which clusters `dispose` would stop, and which it would leave running. */
  running(): RunningClusters;
  readonly hasRunningCluster: Live<boolean>;
  /** See `Toolchain.lookFirstIn`. */
  readonly lookFirstIn: (searchPath: string) => void;
  /** What `dispose` would interrupt or lose right now. */
  risks(): Promise<Risk[]>;
  /**
   * Stops the clusters that are not set to keep running, and disposes of everything else. In the background host, it stops
   * no cluster. Takes 5 s at most, whatever happens.
   */
  dispose(): Promise<void>;
}

/** A host may rely on this limit when it is told to quit. Milliseconds. */
const DISPOSE_LIMIT_MS = 5000;

const namesOf = (clusters: readonly { readonly name: string }[]) => clusters.map(({ name }) => name);

/** Starts everything that a window talks to. Independent of the host: hosts pass its router to their transports. */
export async function startEngine(options: EngineOptions): Promise<Engine> {
  const { log } = options;
  const parts = new DisposableStore();
  try {
    const services = await openServices(options, parts);
    const { clusters } = services;
    const closeClusters = () => (options.host.kind === 'background' ? clusters.leave() : clusters.close());
    // Also when an area fails to open.
    parts.defer(closeClusters);
    const areas: Area<unknown>[] = [];
    const router = await openAreas(services, (area) => {
      areas.push(area);
      parts.defer(() => area.dispose?.());
    });
    retainWithConnections(services, areas, parts);
    log.info('the engine started', { ...services.info, pid: process.pid });
    return {
      router,
      running: () => {
        const { ending, state } = clusters;
        const staying = state.value.clusters.filter((each) => isRunning(each) && !ending.includes(each));
        return { ending: namesOf(ending), staying: namesOf(staying) };
      },
      hasRunningCluster: derived(clusters.state, (now) => now.clusters.some(isRunning)),
      lookFirstIn: (searchPath) => services.toolchain.lookFirstIn(searchPath),
      risks: async () =>
        (await Promise.all(areas.map(async (area) => area.risk?.()))).flatMap((risk) => risk ?? []),
      dispose: () => {
        // Jobs are cancelled before their clusters and clients go, which would make them fail.
        void services.jobs.dispose();
        // Nodes get the full time limit; a shell that won't exit must not use it up. `parts` reports how they ended.
        closeClusters().catch(() => undefined);
        return disposeWithin(DISPOSE_LIMIT_MS, parts.dispose(), log);
      },
    };
  } catch (error) {
    await parts.dispose().catch(() => undefined);
    throw error;
  }
}

/** Makes areas dispose of what belongs to a connection as soon as the connection is gone. */
function retainWithConnections(
  { connections, clusters, remotes, log }: EngineServices,
  areas: readonly Area<unknown>[],
  parts: DisposableStore,
): void {
  const isThere = (connection: ConnectionRef) => connections.has(connection);
  const retain = () => {
    Promise.all(areas.map(async (area) => area.retain?.(isThere))).catch((error: unknown) => {
      log.error('an area could not release a connection', { reason: errorText(error) });
    });
  };
  parts.add(clusters.state.onChange(retain));
  parts.add(remotes.state.onChange(retain));
}

/** Stops waiting, and logs it, when a part does not end in time: a host that quits must not hang. */
async function disposeWithin(limitMs: number, ending: Promise<unknown>, log: Log): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<'late'>((resolve) => {
    timer = setTimeout(() => resolve('late'), limitMs);
  });
  try {
    const end = await Promise.race([ending, late]);
    if (end === 'late') log.error('the engine did not end in time', { limitMs });
    else log.info('the engine ended');
  } catch (error) {
    log.error('the engine did not end cleanly', { reason: errorText(error) });
  } finally {
    clearTimeout(timer);
  }
}
