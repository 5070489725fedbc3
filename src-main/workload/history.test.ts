import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { History, type HistoryHead, type HistoryLine } from './history';
import { placeForHistory } from './history-folder';

const head: HistoryHead = {
  format: 1,
  id: 'a1',
  prefix: 'quorate-workload/a1/',
  plan: {
    perSecond: 1,
    readPercent: 0,
    keys: 1,
    valueBytes: 32,
    clients: 1,
    minutes: 1,
    seed: 1,
    endpoints: null,
  },
  startedAt: '2026-12-01T10:00:00.000Z',
};
const line: HistoryLine = {
  client: 0,
  endpoint: 'http://n1',
  operation: 'put',
  key: 'k0',
  value: '0-1',
  sentAt: 1,
  answeredAt: 2,
  outcome: 'ok',
  revision: '2',
  failure: null,
};

let folder = '';
beforeEach(async () => (folder = await mkdtemp(join(tmpdir(), 'quorate-test-history-'))));
afterEach(() => rm(folder, { recursive: true }));

describe('a history', () => {
  it('that is full takes what was sent before, and says that it is not complete', async () => {
    const path = join(folder, 'full.jsonl');
    const history = new History(path, head, JSON.stringify(head).length + 2);
    expect(history.hasRoom()).toBe(true);
    history.add(line);
    expect(history.hasRoom()).toBe(false);
    history.add({ ...line, revision: '3' });
    await history.end();
    const lines = (await readFile(path, 'utf8')).trimEnd().split('\n');
    expect(lines.map((each): unknown => JSON.parse(each))).toEqual([
      head,
      line,
      { ...line, revision: '3' },
      { complete: false },
    ]);
  });

  it('that cannot be written still has its operations for the check', async () => {
    const history = new History(join(folder, 'missing', 'x.jsonl'), head);
    const lines = Array.from({ length: 1000 }, (_, sentAt) => ({ ...line, sentAt }));
    for (const each of lines) history.add(each);
    await history.end();
    expect(history.lines()).toEqual(lines);
  });

  it('makes room for itself: five are kept, and nothing else in the folder is touched', async () => {
    writeFileSync(join(folder, 'notes.txt'), '');
    const paths = Array.from({ length: 7 }, (_, day) => {
      const path = placeForHistory(folder, `${day}`, new Date(Date.UTC(2026, 11, day + 1)));
      writeFileSync(path, '');
      return path;
    });
    const left = (await readdir(folder)).map((name) => join(folder, name)).sort();
    expect(left).toEqual([...paths.slice(-5), join(folder, 'notes.txt')]);
  });
});
