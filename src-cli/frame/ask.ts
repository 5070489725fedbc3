import { createInterface } from 'node:readline/promises';
import { visibleLine } from '@shared/visible-text';
import { followEngine, withEngine } from '../../src-main/control/client';
import type { Invocation } from './action';
import { texts } from '../texts/index';

export function canAsk(): boolean {
  return process.stdin.isTTY && process.stderr.isTTY;
}

/** A window that opens must not wait for the user's answer, so a command that may ask holds the engine only for its job. */
export function engineFor(mayAsk: boolean) {
  return mayAsk && canAsk() ? followEngine : withEngine;
}

/** Asks on the terminal. Anything but a yes is a no. */
export async function askYes(question: string, { output, signal }: Invocation): Promise<boolean> {
  output.endProgress();
  const reader = createInterface({ input: process.stdin, output: process.stderr });
  reader.on('SIGINT', () => process.emit('SIGINT'));
  const closed = new Promise<string>((resolve) => reader.once('close', () => resolve('')));
  try {
    return texts.keys.isYes(await Promise.race([closed, reader.question(visibleLine(question), { signal })]));
  } finally {
    reader.close();
  }
}
