import type { Pattern } from '@shared/contract/playground';
import { execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import {
  fillProgram,
  PROGRAM_FILES,
  type ProgramLanguage,
  type ProgramValues,
} from '../../../src-shared/patterns/programs';
import { cleanEnv } from '../etcd/clean-env';
import { etcdFolders } from '../etcd/etcd';
import { until } from '../until';

const libraries = (language: ProgramLanguage) => resolve('.cache', 'programs', language);

/** etcdctl, Node, and the languages that `node scripts/program-libraries.mjs` has set up. */
export function languagesAtHand(): ProgramLanguage[] {
  const others = ['go', 'python', 'java'] as const;
  return ['etcdctl', 'node', ...others.filter((language) => existsSync(join(libraries(language), 'ready')))];
}

export interface RunningProgram {
  /** All that it has printed, errors included. */
  output(): string;
  /** Waits until the output matches. */
  says(pattern: RegExp): Promise<RegExpExecArray>;
  /** Makes a holder unlock, and a leader resign. */
  pressEnter(): void;
  /** The exit code, once all its processes have ended. */
  readonly ended: Promise<number | null>;
  /** Kills all its processes, as a crash would. */
  dispose(): Promise<void>;
}

/** Starts a program as the window offers it. Downloads nothing. */
export async function startProgram(
  pattern: Pattern,
  language: ProgramLanguage,
  values: ProgramValues,
  args: readonly string[] = [],
): Promise<RunningProgram> {
  const source = await readFile(resolve('resources', 'programs', pattern, PROGRAM_FILES[language]), 'utf8');
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-program-'));
  const removeFolder = () => rm(folder, { recursive: true, force: true });
  try {
    await writeFile(join(folder, PROGRAM_FILES[language]), fillProgram(source, language, values));
    const program = startCommand([...(await prepare(language, folder)), ...args]);
    return { ...program, dispose: () => program.dispose().then(removeFolder) };
  } catch (error) {
    await removeFolder();
    throw error;
  }
}

/** Makes the program in `folder` ready to run, and returns its command. */
export async function prepare(language: ProgramLanguage, folder: string): Promise<string[]> {
  const file = join(folder, PROGRAM_FILES[language]);
  const home = libraries(language);
  switch (language) {
    case 'go':
      await promisify(execFile)('go', ['build', '-ldflags=-s -w', '-o', join(folder, 'main'), file], {
        cwd: home,
        env: { ...process.env, GOPROXY: 'off' },
      });
      return [join(folder, 'main')];
    case 'python':
      return ['env', `PYTHONPATH=${home}`, 'python3', '-u', file];
    case 'node':
      await symlink(resolve('node_modules'), join(folder, 'node_modules'));
      return [process.execPath, file];
    case 'java':
      return [
        'java',
        '-XX:TieredStopAtLevel=1',
        '-XX:-UsePerfData',
        `-Djava.io.tmpdir=${folder}`,
        '-cp',
        join(home, '*'),
        file,
      ];
    case 'etcdctl':
      return ['bash', file];
  }
}

/** Starts any command in a process group of its own, with the last etcdctl of the tests on its PATH. */
export function startCommand(
  [command = '', ...args]: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): RunningProgram {
  const PATH = [etcdFolders().at(-1)?.folder, process.env.PATH].join(delimiter);
  const child = spawn(command, args, { detached: true, env: { ...cleanEnv(), PATH, ...variables } });
  let output = '';
  const hear = (said: unknown) => (output += String(said));
  child.on('error', hear).stdin.on('error', hear);
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', hear);
  const ended = new Promise<number | null>((done) => child.on('close', done));
  return {
    ended,
    output: () => output,
    says: (pattern) =>
      until(
        () => `${String(pattern)} in: ${output}`,
        () => pattern.exec(output),
        { deadlineMs: 40_000 },
      ),
    pressEnter: () => void child.stdin.write('\n'),
    async dispose() {
      try {
        if (child.pid !== undefined && !child.stderr.closed) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // It ended by itself a moment ago.
      }
      await ended;
    },
  };
}
