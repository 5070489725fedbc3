import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { StaticFile } from '../base/host/static-files';

interface PinnedPage {
  readonly body: Buffer;
  /** The hash of its import map, which is an inline script for the content security policy. */
  readonly inlineScript: string;
}

/**
 * Adds an import map with the hash of every script to the page. A window loads some scripts long after it opened, when
 * another user's server may have our address. Browsers check the hashes since Chrome 127, Safari 18 and Firefox 138.
 * Reads all scripts, and fails when one cannot be read.
 */
export async function pinnedPage(
  page: Buffer,
  staticFiles: ReadonlyMap<string, StaticFile>,
): Promise<PinnedPage> {
  const integrity: Record<string, string> = {};
  for (const [path, { file }] of staticFiles)
    if (path.endsWith('.js')) integrity[path] = hashOf(await readFile(file));
  const map = JSON.stringify({ integrity });
  const html = String(page).replace(/(?=<script)/, `<script type="importmap">${map}</script>`);
  return { body: Buffer.from(html), inlineScript: hashOf(map) };
}

function hashOf(content: Buffer | string): string {
  return `sha256-${createHash('sha256').update(content).digest('base64')}`;
}
