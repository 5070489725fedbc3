import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { toText } from '@shared/bytes';
import { MAX_PATH } from '@shared/contract/keys';
import type { BinaryReason } from '@shared/contract/base/reasons';
import { type AlertRule, COMMAND_SECONDS } from '@shared/contract/watch-rules';
import { errorText } from '../../base/failure';
import { RunError, runProgram } from '../../base/programs/run';
import { userEnvironment } from '../../base/programs/user-environment';
import type { Entry } from '../log/event-log';
import { valueOf } from '../log/matcher';
import { changeAt } from '../log/rows';

/** Not cmd.exe, which expands variables before it parses a line, and so would run what a key contains. */
const shell =
  process.platform === 'win32'
    ? { file: 'powershell.exe', flags: ['-NoProfile', '-NonInteractive', '-Command'] }
    : { file: '/bin/sh', flags: ['-c'] };

/**
 * Runs the command of a rule exactly as the user typed it. Others write keys and values, so the event reaches it only as
 * data: the value on its standard input, the rest in its environment. Returns why it failed, or null.
 */
export async function runAlertCommand(
  rule: AlertRule,
  entry: Entry,
  signal: AbortSignal,
): Promise<BinaryReason | null> {
  const { chunk, index } = entry;
  try {
    await runProgram(shell.file, [...shell.flags, rule.command], {
      environment: {
        ...userEnvironment(process.env, process.platform),
        QUORATE_ALERT: rule.name,
        QUORATE_KEY: toText(chunk.key(index).subarray(0, MAX_PATH)),
        QUORATE_CHANGE: changeAt(chunk.what(index)),
        QUORATE_REVISION: chunk.revision(index).toString(),
      },
      // A service's user may have no home folder.
      folder: existsSync(homedir()) ? homedir() : undefined,
      // A copy, because the log reuses its memory.
      input: Buffer.from(valueOf(entry) ?? []),
      timeoutMs: COMMAND_SECONDS * 1000,
      signal,
      isTied: true,
    });
    return null;
  } catch (error) {
    return error instanceof RunError ? error.reason : { kind: 'said', detail: errorText(error) };
  }
}
