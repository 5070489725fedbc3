import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isFullMatrix } from './test/support/matrix';
import { vueWithVisibleText } from './visible-templates';

const isDesktop = process.env['QUORATE_E2E_HOST'] === 'desktop';
const alias = { '@shared': resolve('src-shared') };

/**
 * Window tests of what is the page's and etcd's alone, whichever host is between them: the name of each control, what
 * a field says that refuses its input, what has room in a small window, what is said of a proxy or when authentication is switched on;
 * and of the headless host itself. They run in the headless host.
 */
const PAGE_ALONE = [
  'test/e2e/names.test.ts',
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

/** Window tests of what Electron does in its own way. The others run in Electron only in the full matrix. */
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

/** These take minutes. Vitest starts with the largest files, so one of these could end long after all others. */
const SLOW =
  /\/(five-nodes|three-nodes|decoders|killed|many-kills|accessible|names|life|new-area)\.test\.ts$/;

/** The long drills have a step of their own. Beside five other files on two cores, their nodes miss heartbeats and keep no leader. */
const DRILLS = ['drills/three-nodes', 'drills/five-nodes', 'raft/many-kills'].map(
  (name) => `test/integration/${name}.test.ts`,
);

class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isSlow = ({ moduleId }: TestSpecification) => SLOW.test(moduleId);
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
  }
}

/** Projects by what they need: nothing, a DOM, a real etcd, both transports, a real window. */
export default defineConfig({
  test: {
    // Vitest leaves one core to itself, which on a machine of two means one file at a time; ours mostly wait.
    maxWorkers: Math.max(2, Math.ceil(availableParallelism() / 2)),
    sequence: { sequencer: SlowFirst },
    projects: [
      {
        resolve: { alias },
        test: {
          name: 'unit',
          include: ['src-{main,shared}/**/*.test.ts', 'scripts/**/*.test.ts', 'test/bench/**/*.test.ts'],
          ...DEADLINES,
        },
      },
      {
        resolve: { alias },
        plugins: [vueWithVisibleText()],
        test: {
          name: 'renderer',
          include: ['src-renderer/**/*.test.ts'],
          environment: 'happy-dom',
          // Node's own localStorage would hide the page's.
          execArgv: ['--no-experimental-webstorage'].filter((flag) =>
            process.allowedNodeEnvironmentFlags.has(flag),
          ),
          isolate: false,
          setupFiles: ['src-renderer/fresh-page.fixture.ts'],
          ...DEADLINES,
        },
      },
      {
        resolve: { alias },
        test: {
          name: 'integration',
          include: ['test/integration/**/*.test.ts'],
          exclude: DRILLS,
          ...DEADLINES,
        },
      },
      { resolve: { alias }, test: { name: 'drills', include: DRILLS, ...DEADLINES } },
      {
        resolve: { alias },
        test: {
          name: 'contract',
          include: ['test/contract/**/*.test.ts'],
          ...DEADLINES,
        },
      },
      {
        resolve: { alias },
        test: {
          name: 'e2e',
          include: isDesktop && !isFullMatrix ? HOST_MATTERS : ['test/e2e/**/*.test.ts'],
          setupFiles: [
            'test/support/app/report-screens.ts',
            ...(isDesktop ? ['test/support/app/own-display.ts'] : []),
          ],
          exclude: isDesktop ? PAGE_ALONE : ['test/e2e/desktop/**'],
          ...DEADLINES,
          testTimeout: 240_000,
        },
      },
    ],
  },
});
