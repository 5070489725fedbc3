import { Terminal } from '@xterm/xterm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { limitWords } from './words';

it.each([
  [30, 30],
  [100_000, 5010],
])('a word of %i characters has %i of them selected', async (length, selected) => {
  // The test's DOM has no canvas to measure letters with.
  vi.stubGlobal('OffscreenCanvas', undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  const terminal = new Terminal({ cols: 10, scrollback: 10_000 });
  onTestFinished(() => terminal.dispose());
  terminal.open(document.createElement('div'));
  limitWords(terminal);
  await new Promise<void>((resolve) => terminal.write('a'.repeat(length), resolve));
  const { _core: core } = terminal as unknown as {
    _core: { _selectionService: { _selectWordAt(cell: number[]): void } };
  };
  core._selectionService._selectWordAt([0, 0]);
  expect(terminal.getSelection()).toHaveLength(selected);
});
