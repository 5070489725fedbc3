import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { build } from 'vite';
import { onTestFinished } from 'vitest';

/** A folder of built threads for one test, in which `values.js` is that script. */
export async function threadsWith(script: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-thread-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await build({
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: resolve('src-main/base/programs/isolated-worker-process.ts'),
      outDir: folder,
      rolldownOptions: { output: { format: 'cjs', entryFileNames: 'isolated-worker.js' } },
    },
  });
  await writeFile(join(folder, 'values.js'), script);
  return folder;
}
