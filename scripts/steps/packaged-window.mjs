import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import { sandboxSwitches } from '../../src-cli/system/chromium.mjs';

/** Long enough for a first start under a virus scanner. */
const LIMIT_MS = 60_000;
const POLL_MS = 100;

/**
 * Starts the app of a package, and takes control of its window. Playwright's own way to start Electron needs `--inspect`,
 * which a fuse turns off, so this uses Chromium's debugging port.
 * @param {string} executable @param {NodeJS.ProcessEnv} env
 * @returns {Promise<{ page: import('playwright-core').Page, close: () => Promise<void> }>}
 */
export async function openPackagedWindow(executable, env) {
  const switches = [...sandboxSwitches(), '--disable-gpu', '--remote-debugging-port=0'];
  const app = spawn(executable, switches, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = once(app, 'exit');
  const close = async () => {
    app.kill();
    await ended;
  };
  try {
    const address = await debuggingAddress(app.stderr, ended);
    await pageLoaded(address);
    const browser = await chromium.connectOverCDP(address, { timeout: LIMIT_MS });
    const [context] = browser.contexts();
    context.setDefaultTimeout(LIMIT_MS);
    return { page: context.pages()[0], close };
  } catch (error) {
    await close();
    throw error;
  }
}

/**
 * @param {import('node:stream').Readable} stderr @param {Promise<unknown>} ended
 * @returns {Promise<string>}
 */
function debuggingAddress(stderr, ended) {
  return new Promise((resolve, reject) => {
    let said = '';
    createInterface({ input: stderr }).on('line', (line) => {
      said += `${line}\n`;
      const address = /^DevTools listening on (\S+)/.exec(line)?.[1];
      if (address !== undefined) resolve(address);
    });
    ended.then(() => reject(new Error(`The app ended at once:\n${said}`)), reject);
  });
}

/** Waits until the page has its title. Playwright would wait forever for a page that loads while it attaches. */
async function pageLoaded(/** @type {string} */ address) {
  const list = `http://${new URL(address).host}/json/list`;
  const signal = AbortSignal.timeout(LIMIT_MS);
  for (;;) {
    const pages = await (await fetch(list, { signal })).json();
    if (pages.some(({ title }) => title.includes('Quorate'))) return;
    await setTimeout(POLL_MS);
  }
}
