// npm's prepare script: builds the app for `npm pack`, and for an installation from a git URL.
import { dirname, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { undoGlobalLink } from './steps/global-link.mjs';
import { runMain, sayTo } from './steps/say.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

// npm also runs this after it installed a clone's own dependencies. That needs no build.
const { npm_command: command, npm_config_global: isGlobal, INIT_CWD: from = '' } = process.env;
const isInClone = `${from}${sep}`.startsWith(`${root}${sep}`);
const isPacked = command === 'pack' || command === 'publish';

if (isPacked || !isInClone || isGlobal === 'true') {
  await runMain(async () => {
    // npm prints the name of the tarball to stdout.
    sayTo(process.stderr);
    await dependencies(root);
    await build(root);
    if (!isInClone) undoGlobalLink(root);
    return 0;
  });
}
