import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { DisposableStore } from '../../src-main/base/lifecycle';

/** The host has just printed its address, so it answers quickly. Milliseconds. */
const ANSWER_LIMIT_MS = 5000;
/** How long the host honours a ticket. Milliseconds. */
const TICKET_MS = 60_000;

/** The same address as Node can reach it. Browsers resolve names under `.localhost` themselves, but many systems do not. */
export function addressForNode(address: string): URL {
  const url = new URL(address);
  if (url.hostname.endsWith('.localhost')) url.hostname = '127.0.0.1';
  return url;
}

/** The same address with a ticket instead of the token, valid once and within a minute. null when the host gives none. */
export async function addressForOnce(address: string): Promise<string | null> {
  const url = new URL(address);
  try {
    const answer = await fetch(new URL(`/ticket${url.search}`, addressForNode(address)), {
      signal: AbortSignal.timeout(ANSWER_LIMIT_MS),
    });
    if (!answer.ok) return null;
    url.searchParams.set('token', await answer.text());
    return url.href;
  } catch {
    return null;
  }
}

/**
 * The address for the browser, or null on failure. Other users can read a command line, and would use a ticket before
 * the browser has started. So the ticket is in a private page in `folder`, which lasts as long as the ticket. Windows
 * gets the address itself: its command lines are private, and its browsers cannot open a path of WSL.
 */
export async function addressForBrowser(
  address: string,
  folder: string,
  parts: DisposableStore,
): Promise<string | null> {
  const url = await addressForOnce(address);
  if (url === null || process.platform === 'win32' || process.env['WSL_DISTRO_NAME']) return url;
  try {
    const own = await mkdtemp(join(folder, 'quorate-open-'));
    const remove = () => rm(own, { recursive: true, force: true }).catch(() => undefined);
    parts.defer(remove);
    setTimeout(() => void remove(), TICKET_MS).unref();
    const page = join(own, 'quorate.html');
    await writeFile(page, `<!doctype html><meta http-equiv="refresh" content="0;url=${url}">`, {
      mode: 0o600,
    });
    return pathToFileURL(page).href;
  } catch {
    return null;
  }
}
