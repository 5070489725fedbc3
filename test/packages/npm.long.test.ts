import { cp, mkdir, readdir } from 'node:fs/promises';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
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

describe('the tarball of npm pack', () => {
  const prefix = join(folder, 'from-tarball');
  const command = join(prefix, 'bin', 'quorate');

  beforeAll(async () => {
    const name = await npm('.', 'pack', '--silent', '--pack-destination', folder);
    // No script may run, so nothing can be built.
    await npm(
      folder,
      'install',
      '--global',
      '--prefix',
      prefix,
      '--ignore-scripts',
      join(folder, name.trim()),
    );
  });

  it('installs only the terminal’s module, and no Electron', async () => {
    expect(await readdir(join(prefix, 'lib/node_modules/quorate/node_modules'))).toEqual(['@lydell']);
  });

  it('makes the journey', () => expectJourney(command));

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
