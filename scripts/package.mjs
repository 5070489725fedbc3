// npm run package [-- FORMAT...]: sets up what is missing, and builds this system's packages into dist/. See
// docs/guide/install.md.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { formatsOf, makePackage } from './steps/package.mjs';
import { runMain } from './steps/say.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

await runMain(async () => {
  checkNode();
  const formats = formatsOf(process.argv.slice(2));
  await alone(root, async () => {
    await dependencies(root);
    await dependencies(join(root, 'packaging'));
    await build(root);
    for (const format of formats) await makePackage(root, format);
  });
  return 0;
});
