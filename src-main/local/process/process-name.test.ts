import { expect, it } from 'vitest';
import { processName } from './process-name';

it.each([
  ['etcdctl', ['/usr/bin/etcdctl', '--user', 'root:secret', 'get', 'a']],
  ['node server.js', ['node', '--inspect', '-r', 'dotenv/config', '/app/server.js', 'secret']],
  ['node', ['node', '-e', 'secret']],
  ['node', ['node', '--eval=code', 'secret']],
  ['node', ['node', '-', 'secret']],
  ['python3.12 pytest', ['/venv/bin/python3.12', '-u', '-m', 'pytest', 'secret']],
  ['python3', ['python3', '-uc', 'secret']],
  ['python3', ['python3', '-cmain()', 'secret']],
  ['java app.jar', ['java', '-ea', '-Dpassword=secret', '-jar', 'build/app.jar']],
  ['java org.Main', ['java', '-cp', 'lib/a.jar:lib/b.jar', 'org.Main', 'secret']],
  ['deno main.ts', ['deno', 'run', '-A', 'main.ts']],
  ['program', ['worker --password=very/secret']],
])('a process is called %s, without the other arguments of %j', (name, all) => {
  expect(processName({ command: { kind: 'arguments', all }, executable: '/opt/program' })).toBe(name);
});

it('a process is named from its line where the system gives no arguments', () => {
  const command = { kind: 'line', line: '/usr/local/bin/node app.js --password secret' } as const;
  expect(processName({ command, executable: null })).toBe('node app.js');
});
