import { resolve } from 'node:path';
import tailwindcss from '@tailwindcss/vite';
import { defineConfig } from 'electron-vite';
import { buildHelpers } from './build-helpers';
import { checkTranslations } from './scripts/translations/plugin';
import { vueWithVisibleText } from './visible-templates';

const shared = { '@shared': resolve('src-shared') };

/** Native parts that `ws` and `ssh2` try to load, and work without. No package has them. */
const SPEED_UPS = ['bufferutil', 'utf-8-validate', 'cpu-features', /sshcrypto\.node$/];

/** grpc-js asks for it only to serve channelz and to read ORCA's load reports. It would be a seventh of the engine. */
const GRPC_SERVER_PART = '@grpc/proto-loader';

/**
 * Less to parse at each start. The names of functions and classes stay, so that the details of an unexpected error can be
 * read. A single character beyond ASCII would make V8 decode a file slowly, and keep two bytes for each of its characters.
 */
const minify = {
  compress: true,
  mangle: { keepNames: true },
  codegen: { removeWhitespace: true, asciiOnly: true },
};

/*
 * Main and preload are CommonJS, because a sandboxed preload must be. The targets are those of the oldest runtime
 * that we test: Electron 33, which has Node 20.18 and Chrome 130. That Node cannot `require` an ES module, and
 * several dependencies are nothing else, so all of them are bundled, except those with a native part: it lies beside
 * their own files.
 */
export default defineConfig({
  main: {
    resolve: { alias: shared },
    define: {
      // Where "Check for updates" asks.
      'process.env.QUORATE_RELEASES_URL': JSON.stringify(process.env['QUORATE_RELEASES_URL'] ?? ''),
      // Vite sets this for pages only. Without it, libraries keep their checks for development.
      'process.env.NODE_ENV': '"production"',
    },
    plugins: [checkTranslations(), { name: 'helpers', writeBundle: buildHelpers }],
    build: {
      target: 'node20',
      externalizeDeps: false,
      rolldownOptions: {
        input: {
          desktop: resolve('src-main/desktop/main.ts'),
          'find-etcd': resolve('src-main/serve/find-etcd.ts'),
          'install-etcd': resolve('src-main/serve/install-etcd.ts'),
          cli: resolve('src-cli/main.ts'),
          background: resolve('src-main/background/main.ts'),
          throwaway: resolve('src-main/throwaway/main.ts'),
          library: resolve('src-cli/library/start-cluster.ts'),
        },
        external: ['electron', '@lydell/node-pty', ...SPEED_UPS, GRPC_SERVER_PART],
        output: {
          format: 'cjs',
          entryFileNames: '[name].js',
          // Beside the entries, so that `__dirname` is the same in every module.
          chunkFileNames: 'engine-[hash].js',
          minify,
        },
      },
    },
  },
  preload: {
    resolve: { alias: shared },
    build: {
      target: 'node20',
      externalizeDeps: false,
      rolldownOptions: {
        input: { preload: resolve('src-main/desktop/preload.ts') },
        output: { format: 'cjs', entryFileNames: '[name].js' },
      },
    },
  },
  renderer: {
    root: 'src-renderer',
    resolve: { alias: shared },
    plugins: [vueWithVisibleText(), tailwindcss()],
    build: {
      target: 'chrome130',
      // Only scripts may load later, because only those are checked: see serve/pinned-page.ts.
      cssCodeSplit: false,
      rolldownOptions: {
        input: resolve('src-renderer/index.html'),
        // All that the first paint needs is one request, in place of sixty.
        output: { minify, codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
      },
    },
  },
});
