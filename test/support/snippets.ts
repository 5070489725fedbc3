import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Snippet } from '@shared/contract/snippets';
import { onTestFinished } from 'vitest';

/** Saves the files in a folder that lasts as long as the test. Its name needs quotes. */
export async function savedIn(files: Snippet['files']): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-my project-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  for (const { name, text } of files) await writeFile(join(folder, name), text);
  return folder;
}
