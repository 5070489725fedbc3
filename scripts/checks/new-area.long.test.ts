import { execFile } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { makeArea } from '../new-area.mjs';

const run = promisify(execFile);
/** What the compilers need of the project. */
const SOURCES = ['src-shared', 'src-main', 'src-renderer', 'package.json', 'visible-templates.ts'];
const CONFIGS = ['base', 'shared', 'main', 'renderer'].map((name) => `tsconfig.${name}.json`);
/** Two compilers on a busy machine. Milliseconds. */
const COMPILED_WITHIN_MS = 600_000;

let copy = '';
beforeAll(async () => {
  copy = await mkdtemp(join(tmpdir(), 'quorate-area-'));
  for (const name of [...SOURCES, ...CONFIGS]) await cp(resolve(name), join(copy, name), { recursive: true });
  await symlink(resolve('node_modules'), join(copy, 'node_modules'));
});
afterAll(() => rm(copy, { recursive: true, force: true }));

it(
  'an area is a folder on each side, a contract file, a text file and an entry in four lists; then it compiles',
  async () => {
    const before = await Promise.all(lists().map((file) => readFile(join(copy, file), 'utf8')));
    const { made, changed } = makeArea(copy, 'sample');
    expect(made).toEqual([
      'src-shared/contract/sample.ts',
      'src-main/sample/area.ts',
      'src-renderer/areas/sample/area.ts',
      'src-renderer/areas/sample/SampleArea.vue',
      'src-renderer/i18n/en/sample.ts',
    ]);
    expect(changed).toEqual(lists());
    const after = await Promise.all(lists().map((file) => readFile(join(copy, file), 'utf8')));
    const added = after.map(
      (text, index) => text.split('\n').length - (before[index] ?? '').split('\n').length,
    );
    // An import and an entry.
    expect(added).toEqual([2, 2, 2, 2]);
    expect(after[2]).toContain("import { sampleArea } from './areas/sample/area';");
    expect(after[2]).toMatch(/^ {2}sampleArea,$/m);
    await expect(compiled()).resolves.toBe('');
  },
  COMPILED_WITHIN_MS,
);

it('a name that is no word is refused before anything is made', () => {
  expect(() => makeArea(copy, 'No name')).toThrow('one word');
});

function lists(): string[] {
  return [
    'src-shared/contract/contract.ts',
    'src-main/areas.ts',
    'src-renderer/areas.ts',
    'src-renderer/i18n/en/index.ts',
  ];
}

/** What the compilers of both sides say: nothing when all is well. */
async function compiled(): Promise<string> {
  const bin = join(copy, 'node_modules');
  const of = (script: string, config: string) =>
    run(process.execPath, [join(bin, script), '-p', join(copy, config)], { cwd: copy }).then(
      ({ stdout }) => stdout,
      (error: unknown) => (error as { stdout: string }).stdout,
    );
  // Of the window, only the new area and what it imports: the other areas take minutes.
  const area = {
    extends: './tsconfig.renderer.json',
    include: ['src-renderer/*.d.ts', 'src-renderer/areas/sample/*'],
  };
  await writeFile(join(copy, 'tsconfig.area.json'), JSON.stringify(area));
  const said = await Promise.all([
    of('@typescript/native/bin/tsc', 'tsconfig.main.json'),
    of('vue-tsc/bin/vue-tsc.js', 'tsconfig.area.json'),
  ]);
  return said.join('');
}
