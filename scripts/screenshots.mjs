// node scripts/screenshots.mjs: takes the docs's pictures again, with the real app and a real cluster. node
// scripts/screenshots.mjs FOLDER: takes every screen, in both themes and all sizes, into FOLDER, for review.
// With --chinese, the window speaks Chinese, and the docs' pictures go to docs/screenshots/zh-CN.
import { resolve } from 'node:path';
import { runnerImport } from 'vite';

const { module } = await runnerImport(resolve('test/support/screenshots.ts'), {
  configFile: false,
  logLevel: 'error',
  resolve: { alias: { '@shared': resolve('src-shared') } },
});
const folder = process.argv.slice(2).find((arg) => arg !== '--chinese');
const language = process.argv.includes('--chinese') ? 'zh-CN' : 'en';
if (folder === undefined)
  await module.takeScreenshots(resolve('docs/screenshots', language === 'en' ? '' : language), language);
else await module.takeEveryScreen(resolve(folder), language);
