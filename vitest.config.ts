import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { posix, resolve, sep } from 'node:path';
import { defineConfig, type UserWorkspaceConfig } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { mayInstallPackages } from './scripts/steps/system.mjs';
import { isLongRun } from './test/support/matrix';
import { vueWithVisibleText } from './visible-templates';

const alias = { '@shared': resolve('src-shared') };

/** The pattern for a test file, whether it is a long one or not. */
const testFile = (folder: string) => (name: string) => `${folder}/${name}{,.long}.test.ts`;

/** Window tests of the page alone, or of the browser host. They never run in Electron. */
const BROWSER_ONLY = [
  ...['accessible', 'bad-input', 'long-lines', 'small-window', 'auth-switched-on', 'grpc-proxy'],
  ...['serve-session', 'impostor', 'lost-engine', 'drills/audience'],
  // It freezes the host's process, through which Electron's page is driven.
  'sending',
].map(testFile('test/e2e'));

/** Window tests of what Electron does in its own way. CI repeats them in Electron; the long run repeats all. */
const HOST_MATTERS = [
  // Starting, closing, and the transport.
  ...['desktop/*', 'life', 'cluster', 'unsaved', 'shell'],
  // TLS, stored passwords, and downloads.
  ...['connections', 'toolchain'],
  // Threads, child processes and native modules.
  ...['keys/values', 'dock/terminal'],
].map(testFile('test/e2e'));

/** Tests of what etcd's versions do differently. CI repeats them on each version; the long run repeats all. */
const VERSION_MATTERS = [
  ...[
    'access/permissions',
    'access/own-access',
    'backups/save-snapshot',
    'local-etcd-versions',
    'logs',
    'raft/lost-leader',
    'recovery/recovery',
    'snapshots/offline',
    'storage/maintenance',
  ],
  ...['etcd/services', 'etcd/streams', 'etcd/alarms', 'etcd/dropped-flags', 'keys/listing'],
  ...['routed/ssh', 'routed/unix-socket'],
].map(testFile('test/integration'));

/** These only end a test that hangs, so they leave room for a busy machine. The benches hold speed. Milliseconds. */
const DEADLINES = { testTimeout: 120_000, hookTimeout: 120_000, expect: { poll: { timeout: 30_000 } } };

/** The long drills have a step of their own. Beside other files on two cores, their nodes miss heartbeats and keep no leader. */
const DRILLS = ['drills/three-nodes', 'drills/five-nodes', 'raft/many-kills'].map(
  testFile('test/integration'),
);

/** The test files below `folders` for which `isWanted` holds, given the path and the source. */
function testFiles(folders: string[], isWanted: (file: string, source: string) => boolean): string[] {
  return folders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) =>
        posix.join(folder, ...file.split(sep)),
      ),
    )
    .filter((file) => file.endsWith('.test.ts') && isWanted(file, readFileSync(file, 'utf8')));
}

/** A file that replaces modules or the clock needs a process of its own, in which no earlier file has left anything. */
const mocks = (_: string, source: string) => /vi\.(mock|useFakeTimers)\(/.test(source);
const MOCKING = {
  unit: testFiles(['src-cli', 'src-main', 'src-shared'], mocks),
  integration: testFiles(['test/integration'], mocks),
};

/** The long run leaves out the files below `folders` that it would only repeat unchanged. */
function onlyQuick(...folders: string[]): string[] {
  const hasMore = /tags: \['long'\]|scaled\(|fuzz\(/;
  return isLongRun
    ? testFiles(folders, (file, source) => !file.includes('.long.') && !hasMore.test(source))
    : [];
}

// Tests expect English, whatever the machine speaks.
process.env['QUORATE_LANG'] = 'en';

/** Files share a process by default, because loading the engine takes longer than most of their tests. */
function project(name: string, { exclude = [], ...test }: ProjectConfig): UserWorkspaceConfig {
  return {
    resolve: { alias },
    test: {
      name,
      exclude: isLongRun ? exclude : ['**/*.long.test.ts', ...exclude],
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
    globalSetup: ['build-helpers.ts'],
    projects: [
      project('unit', {
        include: ['src-{cli,main,shared}/**/*.test.ts', 'scripts/**/*.test.ts', 'test/bench/**/*.test.ts'],
        exclude: [...MOCKING.unit, ...onlyQuick('src-cli', 'src-main', 'src-shared', 'scripts')],
      }),
      project('unit-mocked', { include: MOCKING.unit, exclude: onlyQuick('src-main'), isolate: true }),
      {
        plugins: [vueWithVisibleText()],
        ...project('renderer', {
          include: ['src-renderer/**/*.test.ts'],
          exclude: onlyQuick('src-renderer'),
          environment: 'happy-dom',
          // Node's own localStorage would hide the page's.
          execArgv: ['--no-experimental-webstorage'].filter((flag) =>
            process.allowedNodeEnvironmentFlags.has(flag),
          ),
          setupFiles: ['src-renderer/fresh-page.fixture.ts'],
        }),
      },
      withProcesses('integration', {
        include: ['test/integration/**/*.test.ts'],
        exclude: [...DRILLS, ...MOCKING.integration],
      }),
      withProcesses('integration-mocked', { include: MOCKING.integration, isolate: true }),
      withProcesses('contract', {
        include: ['test/contract/**/*.test.ts'],
        exclude: onlyQuick('test/contract'),
      }),
      withProcesses('versions', { include: VERSION_MATTERS }),
      withProcesses('drills', { include: DRILLS }),
      withProcesses('packages', {
        include: ['test/packages/**/*.test.ts'],
        exclude: [
          ...(mayInstallPackages() ? [] : ['test/packages/deb.*']),
          ...(process.platform === 'linux' ? [] : ['test/packages/archive.*']),
        ],
        testTimeout: 600_000,
        hookTimeout: 600_000,
      }),
      withProcesses('e2e-serve', {
        include: ['test/e2e/**/*.test.ts'],
        exclude: ['test/e2e/desktop/**', ...onlyQuick('test/e2e')],
        env: { QUORATE_E2E_HOST: 'serve' },
        setupFiles: ['test/support/app/report-screens.ts'],
        testTimeout: 240_000,
      }),
      withProcesses('e2e-desktop', {
        include: isLongRun ? ['test/e2e/**/*.test.ts'] : HOST_MATTERS,
        exclude: BROWSER_ONLY,
        env: { QUORATE_E2E_HOST: 'desktop' },
        setupFiles: ['test/support/app/report-screens.ts', 'test/support/app/own-display.ts'],
        testTimeout: 240_000,
      }),
    ],
  },
});
