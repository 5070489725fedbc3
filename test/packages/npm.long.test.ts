import { cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { TestHome } from '../support/app/home';
import { forTest } from '../support/for-test';
import { journey, output, scratchFolder, withoutDisplay } from './installed';

const folder = await scratchFolder();

async function npm(cwd: string, ...args: string[]): Promise<string> {
  await mkdir(cwd, { recursive: true });
  return output('npm', [...args, '--prefer-offline', '--no-audit'], { cwd });
}

async function expectJourney(command: string): Promise<void> {
  const home = await forTest(TestHome.make());
  expect(await journey(home.env(), command)).toContain('the key survived');
}

/** The project has no types of Node, so the library's must stand alone. */
const TYPED_TEST = `
import { type Cluster, startCluster } from 'quorate';

void (async () => {
  await using cluster: Cluster = await startCluster({ nodes: 3 });
  const killed: string = await cluster.killLeader();
  console.log([cluster.endpoints.length, killed !== (await cluster.leader())].join(' '));
})();

// @ts-expect-error
void (() => startCluster({ security: 'ssl' }));
`;

describe('the tarball of npm pack', () => {
  const prefix = join(folder, 'from-tarball');
  const command = join(prefix, 'bin', 'quorate');

  let tarball: string;

  beforeAll(async () => {
    tarball = join(folder, (await npm('.', 'pack', '--silent', '--pack-destination', folder)).trim());
    // No script may run, so nothing can be built.
    await npm(folder, 'install', '--global', '--prefix', prefix, '--ignore-scripts', tarball);
  });

  it('installs only the terminal’s module, and no Electron', async () => {
    expect(await readdir(join(prefix, 'lib/node_modules/quorate/node_modules'))).toEqual(['@lydell']);
  });

  it('makes the journey', () => expectJourney(command));

  describe('in a project', () => {
    const project = join(folder, 'tested-project');

    beforeAll(async () => {
      await npm(project, 'init', '--yes');
      await npm(project, 'install', '--save-dev', '--ignore-scripts', tarball);
    });

    it.each(['mts', 'cts'])('gives a typed test in a .%s file its cluster', async (extension) => {
      const home = await forTest(TestHome.make());
      await writeFile(join(project, `failover.${extension}`), TYPED_TEST);
      const flags = ['--strict', '--module', 'node16', '--target', 'es2022', `failover.${extension}`];
      await output(process.execPath, [resolve('node_modules/typescript/bin/tsc'), ...flags], {
        cwd: project,
      });
      const script = `failover.${extension.replace('t', 'j')}`;
      expect(await output(process.execPath, [script], { cwd: project, env: home.env() })).toBe('3 true\n');
      expect((await readdir(home.folder)).filter((name) => name.startsWith('quorate-run-'))).toEqual([]);
    });
  });

  it('serves to a browser, since it has no window to open', async () => {
    const home = await forTest(TestHome.make());
    const env = withoutDisplay(home.env());
    const host = spawn(command, ['--json'], { env, cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(host, 'exit');
    home.closeAtEnd({ close: () => (host.kill(), ended) });
    const [line] = await once(createInterface(host.stdout), 'line');
    const url = new URL(JSON.parse(line).url);
    url.hostname = '127.0.0.1';
    expect(await (await fetch(url)).text()).toContain('Opening Quorate');
  });
});

describe('a git URL', () => {
  const repository = join(folder, 'repository');
  const url = `git+${pathToFileURL(repository).href}`;

  // A repository of the files as they are now, committed or not.
  beforeAll(async () => {
    const files = await output('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard']);
    for (const file of files.split('\0').filter(existsSync)) await cp(file, join(repository, file));
    const author = [
      '-c',
      'user.name=Test',
      '-c',
      'user.email=test@example.com',
      '-c',
      'commit.gpgSign=false',
    ];
    for (const args of [['init'], ['add', '.'], [...author, 'commit', '--quiet', '--message', 'Quorate']])
      await output('git', args, { cwd: repository });
  });

  it('installs into a project', async () => {
    const project = join(folder, 'project');
    await npm(project, 'init', '--yes');
    await npm(project, 'install', url);
    expect(existsSync(join(project, 'node_modules', 'electron'))).toBe(false);
    await expectJourney(join(project, 'node_modules', '.bin', 'quorate'));
  });

  it('installs globally', async () => {
    const prefix = join(folder, 'from-git');
    await npm(folder, 'install', '--global', '--prefix', prefix, url);
    await expectJourney(join(prefix, 'bin', 'quorate'));
  });
});
