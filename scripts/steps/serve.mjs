import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { browserFor, open } from './browser.mjs';
import { show } from './process.mjs';
import { say } from './say.mjs';

/** The host has just printed its address, so it answers quickly. Milliseconds. */
const TICKET_LIMIT_MS = 5000;

/**
 * Runs the headless host until it ends; the host prints its address itself. Opens a browser there, if there is
 * one.
 * @param {string} root @param {string[]} options of the host
 * @returns {Promise<number>} its exit code
 */
export async function serve(root, options) {
  let output = '';
  let opened = false;
  const { code } = await show(process.execPath, [join(root, 'out', 'main', 'serve.js'), ...options], {
    onOutput: (text) => {
      if (opened) return;
      output += text;
      const url = addressIn(output);
      if (url === null) return;
      opened = true;
      void openBrowser(url, join(root, 'out'));
    },
  });
  return code;
}

/**
 * The address with its token, once it is printed in full.
 * @param {string} output
 */
export function addressIn(output) {
  return /https?:\/\/[^\s"]+\?token=[^\s"]+(?=[\s"])/.exec(output)?.[0] ?? null;
}

/**
 * The same address as Node can reach it. Browsers resolve names under `.localhost` themselves, but many systems do not.
 * @param {string} address
 */
export function addressForNode(address) {
  const url = new URL(address);
  if (url.hostname.endsWith('.localhost')) url.hostname = '127.0.0.1';
  return url;
}

/**
 * The same address with a ticket instead of the token, valid once and within a minute. null when the host gives none.
 * @param {string} address
 */
export async function addressForOnce(address) {
  const url = new URL(address);
  try {
    const answer = await fetch(new URL(`/ticket${url.search}`, addressForNode(address)), {
      signal: AbortSignal.timeout(TICKET_LIMIT_MS),
    });
    if (!answer.ok) return null;
    url.searchParams.set('token', await answer.text());
    return url.href;
  } catch {
    return null;
  }
}

/**
 * The address for the browser, or null on failure. Other users can read a command line, and would use a ticket
 * before the browser has started. So the ticket is in a private page, which lasts as long as this process. Windows gets
 * the address itself: its command lines are private, and its browsers cannot open a path of WSL.
 * @param {string} address
 * @param {string} folder gets the page. A browser from Snap reads neither the temporary folder nor hidden ones.
 */
export async function addressForBrowser(address, folder) {
  const url = await addressForOnce(address);
  if (url === null || process.platform === 'win32' || process.env.WSL_DISTRO_NAME) return url;
  try {
    const own = mkdtempSync(join(folder, 'open-'));
    process.once('exit', () => rmSync(own, { recursive: true, force: true }));
    const page = join(own, 'quorate.html');
    writeFileSync(page, `<!doctype html><meta http-equiv="refresh" content="0;url=${url}">`, { mode: 0o600 });
    return pathToFileURL(page).href;
  } catch {
    return null;
  }
}

/** @param {string} address @param {string} folder */
async function openBrowser(address, folder) {
  const url = await addressForBrowser(address, folder);
  const browser = url === null ? null : await browserFor(url);
  if (browser === null) {
    say('browser', 'cannot be opened here; open the address above yourself');
    return;
  }
  const sandbox = browser.args.includes('--no-sandbox') ? ', with --no-sandbox since this is root' : '';
  say('browser', `opening ${browser.command}${sandbox}`);
  open(browser);
}
