import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../base/log';
import { builtIn } from './built-in';
import { DrillLibrary } from './library';
import { readDrill } from './read-drill';

const START = 'title: T\nabout: A\nsteps:\n  - title: One\n';
const doing = (action: string) => `${START}    say: S\n    do:\n      - ${action}\n`;

it.each([
  [doing('kill: boss'), { kind: 'choice', field: 'kill', line: 7 }],
  [doing('kill leader'), { kind: 'action', line: 7 }],
  [`${START}    say: S\n    do: kill`, { kind: 'one-action', line: 6 }],
  [`${START}    say: S\n    repeat: often`, { kind: 'repeat', line: 6 }],
  [`${START}    say: 5`, { kind: 'text', field: 'say' }],
  [`${doing('heal: all')}nodes: 2`, { kind: 'min', field: 'nodes', detail: '3' }],
  [`${doing('heal: all')}nodes: 3.5`, { kind: 'whole', field: 'nodes' }],
  [`${doing('heal: all')}cluster: big`, { kind: 'fields', field: 'cluster' }],
  ['hello', { kind: 'not-a-drill' }],
  [doing('murder: leader'), { kind: 'unknown', field: 'murder', line: 7 }],
  [doing('{ kill: leader, start: all }'), { kind: 'one-action', line: 7 }],
  [
    `${doing('heal: all')}cluster:\n  extraFlags: [--log-outputs=x]`,
    { kind: 'unknown', field: 'extraFlags', line: 9 },
  ],
  [`${doing('heal: all')}cluster:\n  quotaBytes: 99999999999`, { kind: 'max', field: 'quotaBytes', line: 9 }],
  [START, { kind: 'missing', field: 'say', line: 4 }],
  ['', { kind: 'missing', field: 'title', line: 1 }],
  ['title: a\ntitle: b', { kind: 'syntax', line: 2 }],
  ['title: *nowhere', { kind: 'syntax' }],
])('a wrong drill says what is wrong, and where: %j', async (yaml, problem) => {
  const { script, problems } = await readDrill(yaml);
  expect(script).toBeNull();
  expect(problems[0]).toMatchObject(problem);
});

it('a drill in UTF-16 is read, and one in another encoding is listed with the cause', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-drills-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const yaml = doing('heal: all').replace('title: T', 'title: Café');
  await mkdir(join(folder, 'drills'));
  await writeFile(join(folder, 'drills', 'a.yaml'), `\ufeff${yaml}`, 'utf16le');
  await writeFile(join(folder, 'drills', 'b.yaml'), yaml, 'latin1');
  expect((await new DrillLibrary(folder, silentLog).list()).value.slice(builtIn.size)).toMatchObject([
    { title: 'Café', yaml },
    { title: 'b.yaml', failure: { code: 'NOT_TEXT' } },
  ]);
});

it('a save overwrites neither a drill that is built in nor the change of another window', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-drills-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const library = new DrillLibrary(folder, silentLog);
  const own = async () => (await library.list()).value.flatMap(({ path, yaml }) => (path ? [yaml] : []));
  const id = await library.save('kill-leader', builtIn.get('kill-leader') ?? '', 'first');
  expect(await library.save(id, 'first', 'second')).toBe(id);
  await library.save(id, 'first', 'of another window');
  expect(await own()).toEqual(['second', 'of another window']);
  await library.remove(id);
  expect(await own()).toEqual(['of another window']);
});

it.each([
  ['keys', `{${'a,'.repeat(4000)}}`],
  ['brackets', '['.repeat(7000)],
  ['aliases', `a: &a []\nb: [${'*a,'.repeat(500)}]`],
])('a drill with far too many %s is not parsed', async (_what, yaml) => {
  expect((await readDrill(yaml)).problems).toMatchObject([{ kind: 'too-complex' }]);
});

it('the longest drill that is allowed is read', async () => {
  const step = `- title: T\n  say: S\n  repeat: 2\n  seconds: 1\n  do:\n${'  - heal: all\n'.repeat(20)}`;
  expect((await readDrill(`title: T\nabout: A\nsteps:\n${step.repeat(50)}`)).problems).toEqual([]);
});

it('a result outlasts a restart and a new wording, but is not shown for other steps', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-drills-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const library = new DrillLibrary(folder, silentLog);
  const [yaml, other] = [doing('kill: leader'), doing('kill: follower')];
  const id = await library.save('', '', yaml);
  const result = { summary: 'held', at: '2027-01-10T06:00:00.000Z', nodes: 3, etcd: '3.6.0' } as const;
  const ran = async (text: string, summary: 'held' | 'broken') => {
    const { script } = await readDrill(text);
    if (script) await library.record(id, script, { ...result, summary });
  };
  const afterRestart = async () => (await new DrillLibrary(folder, silentLog).list()).value.at(-1);

  await ran(yaml, 'held');
  await ran(other, 'broken');
  const reworded = yaml.replace('say: S', 'say: Look');
  await library.save(id, yaml, reworded);
  expect(await afterRestart()).toMatchObject({ id, group: 'own', seconds: 10, last: result });
  await library.save(id, reworded, other);
  expect(await afterRestart()).toMatchObject({ id, last: null });
});

it('each built-in drill has a group and a duration', async () => {
  const { value } = await new DrillLibrary(join(tmpdir(), 'quorate-test-nowhere'), silentLog).list();
  expect(value.filter(({ group, seconds }) => group === 'own' || seconds === null)).toEqual([]);
});
