import type { WorkloadCheck, WorkloadEnd } from '@shared/contract/workload';
import { errorText } from '../base/failure';
import type { Log } from '../base/log';
import type { Launcher } from '../base/programs/launcher';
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
  readonly launcher: Launcher;
  readonly log: Log;
  readonly tell: (progress: Progress) => void;
}

/** V8 would let the room for new objects grow to 48 MB, though an operation's objects live for milliseconds. */
const resourceLimits = { maxYoungGenerationSizeMb: 6 };

/** Runs a workload in a thread of its own. */
export function startLoad(spec: WorkloadSpec, { launcher, log, tell }: LoadOptions): RunningLoad {
  const worker = launcher.thread('workload', resourceLimits);
  const close = () => void worker.terminate();
  const ended = new Promise<Ended>((resolve) => {
    worker.on('message', (report: WorkloadReport) => {
      tell(report);
      if (report.kind === 'ended') resolve(report);
    });
    worker.on('error', (error: unknown) => log.error('a workload failed', { reason: errorText(error) }));
    worker.on('exit', () => resolve({ why: { kind: 'crashed' }, check: null }));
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
