import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { withRateLimit } from '../log';
import { fileLog } from './file-log';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-test-log-'));
  file = join(folder, 'log', 'engine.log');
});
afterEach(() => rmSync(folder, { recursive: true }));

it('the log stays within two files while it is written, and keeps the latest entries', () => {
  const log = fileLog(file, 10_000);
  for (let n = 0; n < 1000; n++) log.info('said', { n });
  expect(readdirSync(join(folder, 'log')).sort()).toEqual(['engine.log', 'engine.log.1']);
  for (const each of [file, `${file}.1`]) expect(statSync(each).size).toBeLessThanOrEqual(10_000);
  expect(readFileSync(file, 'utf8').trimEnd().split('\n').at(-1)).toContain('"n":999');
});

it('a log that an earlier app left is part of it', () => {
  fileLog(file, 100).info('first');
  writeFileSync(file, 'x'.repeat(90));
  fileLog(file, 100).info('second');
  expect(readFileSync(`${file}.1`, 'utf8')).toContain('xxx');
  expect(readFileSync(file, 'utf8')).toContain('second');
});

it('what others say is cut', () => {
  fileLog(file).warn('refused', { origin: 'o'.repeat(100_000) });
  expect(statSync(file).size).toBeLessThan(5000);
});

it('a message that keeps coming is counted, and does not push others out', () => {
  let now = 0;
  const log = withRateLimit(fileLog(file, 50_000), () => now);
  log.warn('rare');
  for (; now <= 3_600_000; now += 1000) log.info('retried');
  const entries = readFileSync(file, 'utf8').trimEnd().split('\n');
  expect(entries[0]).toContain('rare');
  expect(entries.at(-1)).toMatch(/"leftOut":(58|59|60)\b/);
});
