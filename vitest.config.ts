import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { posix, resolve, sep } from 'node:path';
import { defineConfig, type UserWorkspaceConfig } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { isLongRun } from './test/support/matrix';
import { vueWithVisibleText } from './visible-templates';

const alias = { '@shared': resolve('src-shared') };

/**
 * Window tests of what is the page's and etcd's alone, whichever host is between them: the name of each control, what
 * a field says that refuses its input, what has room in a small window, what is said of a proxy or when authentication is switched on;
 * and of the headless host itself. They run in the headless host.
 */
const PAGE_ALONE = [
  'test/e2e/accessible.long.test.ts',
  'test/e2e/drills/audience.test.ts',
  'test/e2e/bad-input.test.ts',
  'test/e2e/long-lines.test.ts',
  'test/e2e/small-window.test.ts',
  'test/e2e/serve-session.test.ts',
  'test/e2e/impostor.test.ts',
  'test/e2e/lost-engine.test.ts',
  'test/e2e/auth-switched-on.test.ts',
  'test/e2e/grpc-proxy.test.ts',
];

/** Window tests of what Electron does in its own way. The others run in Electron only in the long run. */
const HOST_MATTERS = [
  // Starting, closing, and the transport.
  ...['desktop/*', 'life', 'cluster', 'newer-data', 'unsaved'],
  // Keys, mouse buttons, menus and notifications.
  ...['places', 'interface-size', 'context-menus', 'dock/keyboard-dock', 'watch/tools'],
  // TLS, stored passwords, and downloads.
  ...['connections', 'toolchain'],
  // Threads, child processes and native modules.
  ...['faults', 'keys/values', 'keys/find', 'patterns/restore', 'dock/terminal'],
].map((name) => `test/e2e/${name}.test.ts`);

/** These only end a test that hangs, so they leave room for a busy machine. The benches hold speed. Milliseconds. */
const DEADLINES = { testTimeout: 120_000, hookTimeout: 120_000, expect: { poll: { timeout: 30_000 } } };

/** Tests of what etcd's versions do differently. CI repeats them on each version; the long run repeats all. */
const VERSION_MATTERS = ['local-etcd-versions', 'local-etcd'].map((name) => `test/integration/${name}.test.ts`);

/** The long drills have a step of their own. Beside five other files on two cores, their nodes miss heartbeats and keep no leader. */
const DRILLS = ['drills/three-nodes', 'drills/five-nodes', 'raft/many-kills'].map(
  (name) => `test/integration/${name}.long.test.ts`,
);

const LONG_FILES = isLongRun ? [] : ['**/*.long.test.ts'];

/** The test files below `folders` that replace modules with `vi.mock`. Each of them needs a process of its own. */
function mockingFiles(...folders: string[]): string[] {
  return folders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) =>
        posix.join(folder, ...file.split(sep)),
      ),
    )
    .filter((file) => file.endsWith('.test.ts') && readFileSync(file, 'utf8').includes('vi.mock('));
}

const MOCKING = {
  unit: mockingFiles('src-main', 'src-shared'),
  integration: mockingFiles('test/integration'),
};

/** Files share a process by default, because loading the engine takes longer than most of their tests. */
function project(name: string, { exclude = [], ...test }: ProjectConfig): UserWorkspaceConfig {
  return {
    resolve: { alias },
    test: {
      name,
      exclude: [...LONG_FILES, ...exclude],
      tags: [{ name: 'long', description: 'Runs only in npm run test:long', skip: !isLongRun }],
      isolate: false,
      ...DEADLINES,
      ...test,
    },
  };
}

/** A project whose tests start processes. */
function withProcesses(name: string, { setupFiles = [], ...test }: ProjectConfig): UserWorkspaceConfig {
  return project(name, { ...test, setupFiles: ['test/support/end-processes.ts', setupFiles].flat() });
}

/** Projects by what they need: nothing, a DOM, a real etcd, both transports, a real window. */
export default defineConfig({
  test: {
    // Vitest leaves one core to itself, which on a machine of two means one file at a time.
    maxWorkers: Math.max(2, Math.ceil(availableParallelism() / 2)),
    projects: [
      project('unit', {
        include: ['src-{main,shared}/**/*.test.ts', 'scripts/**/*.test.ts', 'test/bench/**/*.test.ts'],
        exclude: MOCKING.unit,
      }),
      project('unit-mocked', { include: MOCKING.unit, isolate: true }),
      {
        plugins: [vueWithVisibleText()],
        ...project('renderer', {
          include: ['src-renderer/**/*.test.ts'],
          environment: 'happy-dom',
          // Node's own localStorage would hide the page's.
          execArgv: ['--no-experimental-webstorage'].filter((flag) =>
            process.allowedNodeEnvironmentFlags.has(flag),
          ),
          setupFiles: ['src-renderer/fresh-page.fixture.ts'],
        }),
      },
      withProcesses('integration', { include: ['test/integration/**/*.test.ts'], exclude: [...DRILLS, ...MOCKING.integration] }),
      withProcesses('integration-mocked', { include: MOCKING.integration, isolate: true }),
      withProcesses('contract', { include: ['test/contract/**/*.test.ts'] }),
      withProcesses('versions', { include: VERSION_MATTERS }),
      withProcesses('drills', { include: DRILLS }),
      withProcesses('e2e-serve', {
        include: ['test/e2e/**/*.test.ts'],
        exclude: ['test/e2e/desktop/**'],
        env: { QUORATE_E2E_HOST: 'serve' },
        setupFiles: ['test/support/app/report-screens.ts'],
        testTimeout: 240_000,
      }),
      withProcesses('e2e-desktop', {
        include: isLongRun ? ['test/e2e/**/*.test.ts'] : HOST_MATTERS,
        exclude: PAGE_ALONE,
        env: { QUORATE_E2E_HOST: 'desktop' },
        setupFiles: ['test/support/app/report-screens.ts', 'test/support/app/own-display.ts'],
        testTimeout: 240_000,
      }),
    ],
  },
});
