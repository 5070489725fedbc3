import { type ChildProcess, type IOType, spawn } from 'node:child_process';
import { join, parse } from 'node:path';
import { type ResourceLimits, Worker } from 'node:worker_threads';
import type { HelperName } from './helper-entries';
import { isolatedStdio } from './isolated-stdio';
import { type RunOptions, runProgram } from './run';

/** A helper, or a host that runs the engine for the command line. */
type ProgramName = HelperName | 'background' | 'throwaway';

export interface ProcessOptions {
  readonly args?: readonly string[];
  /** Its first descriptors. It inherits no others. Messages over `'ipc'` are structured clones. */
  readonly stdio?: readonly (IOType | 'ipc' | number)[];
  /** Changes to this process's environment. `undefined` removes a variable. */
  readonly env?: NodeJS.ProcessEnv;
}

const NO_STDIO = ['ignore', 'ignore', 'ignore'] as const;

/** Makes `process.execPath` run a script in every host. Without the variable, Electron would start the app again. */
const asNode = () => ({ ...process.env, ELECTRON_RUN_AS_NODE: '1' });

/** Starts the app's own programs by name. Every thread and every Node process of the app starts here. */
export class Launcher {
  readonly #build: string;

  /** `build` is the `out` folder. It may lie in an asar archive. */
  constructor(build: string) {
    this.#build = build;
  }

  /** The built file of a program. */
  script(name: ProgramName): string {
    const isHost = name === 'background' || name === 'throwaway';
    return join(this.#build, isHost ? 'main' : 'helpers', `${name}.js`);
  }

  thread(name: HelperName, resourceLimits?: ResourceLimits): Worker {
    return new Worker(this.script(name), { resourceLimits });
  }

  /** A child process. It must end by itself when its parent does, for example on `disconnect`. */
  process(name: HelperName, options: ProcessOptions = {}): ChildProcess {
    return this.#spawn(name, options);
  }

  /**
   * A process that outlives this one and its terminal. It runs in the root folder, so that it keeps no other folder in
   * use: give it absolute paths. Close its pipes and its `'ipc'` channel once it is ready, or they keep this process alive.
   */
  detached(name: ProgramName, options: ProcessOptions = {}): ChildProcess {
    const child = this.#spawn(name, options, { detached: true, cwd: parse(process.execPath).root });
    child.unref();
    return child;
  }

  /** Runs a helper to its end, and returns what it printed. It is killed when the app ends. Fails as `runProgram` does. */
  run(name: HelperName, { input, timeoutMs }: Pick<RunOptions, 'input' | 'timeoutMs'>): Promise<string> {
    return runProgram(process.execPath, [this.script(name)], {
      environment: asNode(),
      input,
      timeoutMs,
      isTied: true,
      signal: new AbortController().signal,
    });
  }

  #spawn(
    name: ProgramName,
    { args = [], stdio = NO_STDIO, env }: ProcessOptions,
    more?: { readonly detached: true; readonly cwd: string },
  ): ChildProcess {
    return spawn(process.execPath, [this.script(name), ...args], {
      env: { ...asNode(), ...env },
      serialization: 'advanced',
      stdio: isolatedStdio(...stdio),
      windowsHide: true,
      ...more,
    });
  }
}

/** The launcher of the build that a program belongs to. `folder` is the `__dirname` of a host's or a helper's entry. */
export function launcherBeside(folder: string): Launcher {
  return new Launcher(join(folder, '..'));
}
