import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Output } from './output';

beforeEach(() => void vi.stubEnv('TERM', 'xterm'));
afterEach(() => void vi.unstubAllEnvs());

function outputTo({ isJson = false, isTTY = false } = {}) {
  const said = { stdout: '', stderr: '' };
  const stream = (name: keyof typeof said) => ({
    isTTY,
    columns: 11,
    write: (text: string) => (said[name] += text),
  });
  return { said, output: new Output(isJson, stream('stdout'), stream('stderr')) };
}

const HOSTILE = 'a\x1b[2J\x9b\u202eb';

it('text cannot drive the terminal', () => {
  const { said, output } = outputTo();
  output.line(HOSTILE);
  output.problem({ code: 'X', message: HOSTILE, next: 'Do this.' });
  const visible = String.raw`a\u001b[2J\u009b\u202eb`;
  expect(said).toEqual({ stdout: `${visible}\n`, stderr: `${visible}\nDo this.\n` });
});

it('JSON cannot drive the terminal, and parses to the same text', () => {
  const { said, output } = outputTo({ isJson: true });
  output.json({ name: `${HOSTILE}\u{e0041}`, revision: 2n ** 63n });
  expect(said.stdout).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(said.stdout)).toEqual({ name: `${HOSTILE}\u{e0041}`, revision: '9223372036854775808' });
});

it('with --json, every line is JSON', async () => {
  const { said, output } = outputTo({ isJson: true });
  await output.result({ a: 1 }, () => 'text');
  output.note('Mind this.');
  output.problem({ code: 'X', message: 'It failed.', next: 'Do this.' });
  expect(said).toEqual({
    stdout: '{"a":1}\n',
    stderr: '{"note":"Mind this."}\n{"error":{"code":"X","message":"It failed.","next":"Do this."}}\n',
  });
});

it('progress fits one line of a terminal, and is erased before a result', () => {
  const { said, output } = outputTo({ isTTY: true });
  output.progress('Waiting for a leader');
  output.line('done');
  expect(said).toEqual({ stdout: 'done\n', stderr: '\r\x1b[KWaiting fo\r\x1b[K' });
});

it('a pipe gets no progress', () => {
  const { said, output } = outputTo();
  output.progress('Waiting');
  output.endProgress();
  expect(said.stderr).toBe('');
});
