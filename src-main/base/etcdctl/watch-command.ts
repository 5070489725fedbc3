import { defaultOptions, type WatchRange } from '@shared/contract/watch';
import type { EtcdctlCommand } from './recorder';

const DASH = 0x2d;

/**
 * The `etcdctl watch` that shows the same from revision `from` on (null: from now on). It does not work for a key
 * that begins with a dash: `watch` takes it for an option, and takes what follows `--` for a program to run at
 * each event. etcdctl cannot leave out PUTs or DELETEs.
 */
export function watchCommand(
  range: WatchRange,
  from: string | null,
  { withPrevious } = defaultOptions,
): EtcdctlCommand {
  const key = range.kind === 'all' ? new Uint8Array(0) : range.key;
  const flags = withPrevious ? ['--prev-kv'] : [];
  if (range.kind === 'all' || range.kind === 'prefix') flags.push('--prefix');
  if (from !== null) flags.push(`--rev=${from}`);
  const args = range.kind === 'range' ? [key, range.rangeEnd] : [key];
  const command = { words: ['watch'], flags, args };
  return args.some(([first]) => first === DASH) ? { ...command, caveat: 'leadingDash' } : command;
}
