// npm run package [-- FORMAT... --out FOLDER]: sets up what is missing, and builds this system's packages into dist/.
// See docs/guide/install.md.
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { formatsOf, makePackage } from './steps/package.mjs';
import { runMain } from './steps/say.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

await runMain(async () => {
  checkNode();
  const { values, positionals } = parseArgs({ options: { out: { type: 'string' } }, allowPositionals: true });
  const formats = formatsOf(positionals);
  const folder = values.out ? resolve(process.env.INIT_CWD ?? '.', values.out) : join(root, 'dist');
  await alone(root, async () => {
    await dependencies(root);
    await dependencies(join(root, 'packaging'));
    await build(root);
    for (const format of formats) await makePackage(root, format, folder);
  });
  return 0;
});
