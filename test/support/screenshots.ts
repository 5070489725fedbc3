import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Language } from '../../src-shared/language';
import { etcdFolders } from './etcd/etcd';
import { TestHome } from './app/home';
import { nodesIn } from './app/cluster-record';
import { etcdctlAt } from './etcd/etcdctl';
import { drillScreens } from './drill-screens';
import { programScreens } from './program-screens';
import { contentsScreens } from './keys/contents-screens';
import { groupingScreens } from './keys/grouping-screens';
import { valueScreens } from './keys/value-screens';
import { largeClusterScreens } from './large-cluster-screens';
import { inChinese } from './language/chinese';
import { dialogScreens } from './dialog-screens';
import { remoteScreens } from './remote-screens';
import { patternScreens } from './patterns/screens';
import { type Screen, screens } from './screens';
import { ServedApp, WINDOW } from './app/served-app';
import { backupScreens } from './backup-screens';
import { checkpointScreens } from './checkpoint-screens';
import { snippetScreens } from './snippet-screens';
import { clientScreens } from './client-screens';
import { clusterFileScreens } from './cluster-file-screens';
import { healthScreens } from './health-screens';
import { metricsScreens } from './metrics-screens';
import { snapshotScreens } from './snapshot-screens';
import { storageScreens } from './storage-screens';
import { upgradeScreens } from './upgrade-screens';
import { usageScreens } from './usage-screens';
import { until } from './until';

const THEMES = ['light', 'dark'] as const;

/** The window of a small laptop, the smallest supported, and a projector's. */
const SIZES = [WINDOW, { width: 1000, height: 640 }, { width: 1920, height: 1080 }] as const;

/** The pictures of the docs: screen and theme. */
const OF_DOCS = [
  ['cluster-killed', 'light'],
  ['cluster-killed', 'dark'],
  ['keys', 'light'],
  ['folder-fields', 'light'],
  ['watch', 'dark'],
  ['playground-lock', 'light'],
  ['present-killed', 'dark'],
  ['replay', 'light'],
  ['usage', 'light'],
  ['backups', 'light'],
  ['snapshot', 'light'],
  ['metrics', 'light'],
  ['health', 'light'],
  ['storage', 'light'],
  ['upgrade', 'light'],
  ['clients', 'light'],
] as const;

const OF_CHINESE_README = [
  ['cluster-killed', 'light'],
  ['keys', 'light'],
  ['storage', 'light'],
] as const;

const upkeep = [
  ...screens.slice(0, screens.findIndex(({ name }) => name === 'cluster') + 1),
  ...clientScreens,
  ...usageScreens,
  ...checkpointScreens,
  ...snippetScreens,
  ...backupScreens,
  ...snapshotScreens,
  ...metricsScreens,
  ...healthScreens,
  ...storageScreens,
];

/** Each of these lists starts in an empty data folder. */
export const EVERY_WALK: Readonly<Record<string, readonly Screen[]>> = {
  'daily work': [
    ...screens,
    ...dialogScreens,
    ...patternScreens,
    ...contentsScreens,
    ...groupingScreens,
    ...valueScreens,
    ...drillScreens,
    ...largeClusterScreens,
  ],
  upkeep,
  'an upgrade': upgradeScreens,
  'a drill of a program': programScreens,
  'a cluster file': clusterFileScreens,
  'history, access and routes': remoteScreens,
};

type Look = (page: Page, name: string) => Promise<void>;

const lookIn = (language: Language, look: Look): Look =>
  language === 'en' ? look : (page, name) => inChinese(page, () => look(page, name));

/** Takes the pictures of the docs, in a window of 1280 x 800, into `folder`. */
export async function takeScreenshots(folder: string, language: Language): Promise<void> {
  await mkdir(folder, { recursive: true });
  const look = lookIn(language, async (page, name) => {
    for (const [screen, theme] of language === 'en' ? OF_DOCS : OF_CHINESE_README)
      if (screen === name) await take(page, theme, join(folder, `${name}-${theme}.png`));
  });
  for (const list of [
    [...screens, ...patternScreens, ...contentsScreens, ...drillScreens],
    upkeep,
    upgradeScreens,
  ])
    await walk(list, look);
}

/** Takes every screen in both themes and all sizes into `folder`, for review. */
export async function takeEveryScreen(folder: string, language: Language): Promise<void> {
  await mkdir(folder, { recursive: true });
  const look = lookIn(language, async (page, name) => {
    for (const size of SIZES) {
      await page.setViewportSize(size);
      for (const theme of THEMES) await take(page, theme, join(folder, `${name}-${size.width}-${theme}.png`));
    }
    await page.setViewportSize(WINDOW);
  });
  for (const list of Object.values(EVERY_WALK)) await walk(list, look);
}

/** Walks through `list`, with the newest etcd in QUORATE_TEST_ETCD, or the one on PATH. An upgrade needs the two newest. */
export async function walk(list: readonly Screen[], look: Look): Promise<void> {
  const newest = etcdFolders().sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
  const home = await TestHome.make(newest.slice(0, list === upgradeScreens ? 2 : 1));
  try {
    const app = await ServedApp.launch({ ...home.env(), SHELL: '/bin/bash' });
    try {
      const etcdctl = (...args: string[]) =>
        etcdctlAt(
          newest[0]?.folder ?? '',
          nodesIn(home).map(({ clientPort }) => `http://127.0.0.1:${clientPort}`),
        )(...args);
      for (const { name, show } of list) {
        await show({ page: app.page, etcdctl });
        await look(app.page, name);
      }
    } finally {
      await app.close();
    }
  } finally {
    await home.dispose();
  }
}

/** Moves the pointer away, and waits for all animations to end. */
async function take(page: Page, theme: (typeof THEMES)[number], path: string): Promise<void> {
  await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
  await page.mouse.move(0, 0);
  await until(`the theme is ${theme}`, async () => {
    return (await page.locator('html').getAttribute('data-theme')) === theme;
  });
  await page.screenshot({ path, animations: 'disabled' });
}
