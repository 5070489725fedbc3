import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import type { WorkloadCheck, WorkloadEnd } from '@shared/contract/workload';
import { errorText } from '../base/failure';
import type { Log } from '../base/log';
import { serveLoad } from './load';
import type { WorkloadSpec, Progress, WorkloadReport } from './protocol';

export interface Ended {
  readonly why: WorkloadEnd;
  /** null when it crashed. */
  readonly check: WorkloadCheck | null;
}

/** A workload under way. */
export interface RunningLoad {
  /** Tells it which nodes of a local cluster run now. */
  setRunning(endpoints: readonly string[]): void;
  /** Sends nothing more; it ends once the last operations are answered. */
  stop(why: WorkloadEnd): void;
  /** Ends it now. */
  kill(): void;
  readonly ended: Promise<Ended>;
}

export interface LoadOptions {
  /** The built worker script. Tests pass null to run the workload in this thread. */
  readonly thread: string | null;
  readonly log: Log;
  readonly tell: (progress: Progress) => void;
}

/** V8 would let the room for new objects grow to 48 MB, though an operation's objects live for milliseconds. */
const resourceLimits = { maxYoungGenerationSizeMb: 6 };

/** Runs a workload in a thread of its own. */
export function startLoad(spec: WorkloadSpec, { thread, log, tell }: LoadOptions): RunningLoad {
  const worker = thread === null ? inProcessPort() : new Worker(thread, { resourceLimits });
  const close = () => {
    if (worker instanceof Worker) void worker.terminate();
    else worker.close();
  };
  const ended = new Promise<Ended>((resolve) => {
    worker.on('message', (report: WorkloadReport) => {
      tell(report);
      if (report.kind === 'ended') resolve(report);
    });
    worker.on('error', (error: unknown) => log.error('a workload failed', { reason: errorText(error) }));
    worker.on(worker instanceof Worker ? 'exit' : 'close', () =>
      resolve({ why: { kind: 'crashed' }, check: null }),
    );
  });
  void ended.then(close);
  worker.postMessage({ kind: 'start', spec });
  return {
    setRunning: (endpoints) => worker.postMessage({ kind: 'running', endpoints }),
    stop: (why) => worker.postMessage({ kind: 'stop', why }),
    kill: close,
    ended,
  };
}

function inProcessPort(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  serveLoad(port2);
  return port1;
}
