import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';

/** Makes `process.platform` name another system until the test ends. */
export function pretendPlatform(platform: NodeJS.Platform): void {
  const real = process.platform;
  Object.defineProperty(process, 'platform', { value: platform });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: real }));
}

/** Writes a Node script as the program `name` into `folder`, which is first on PATH until the test ends. */
export function standInProgram(folder: string, name: string, script: string): void {
  writeFileSync(join(folder, name), `#!${process.execPath}\n${script}`, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH'] ?? ''}`);
  onTestFinished(() => void vi.unstubAllEnvs());
}
