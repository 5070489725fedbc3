import type { EtcdctlCommand } from '../etcdctl/recorder';

/**
 * Longer arguments are cut, so that a few large values do not push all other commands out of the log. Bytes or
 * characters.
 */
const KEPT_WHOLE = 64 * 1024;
/** How much of a longer argument is kept. */
const KEPT_START = 1000;

/**
 * Cuts a large value for the command log. Call it before quoting: quoting 1.4 MiB blocks the engine for over a second.
 */
export function valueForLog(value: Uint8Array): { readonly value: Uint8Array; readonly isCut: boolean } {
  const isCut = value.length > KEPT_WHOLE;
  return { value: isCut ? startOf(value) : value, isCut };
}

/** Cuts each argument that is too large for the log, and marks such a command as not runnable. */
export function withoutLargeParts(command: EtcdctlCommand): EtcdctlCommand {
  const { args, stdin } = command;
  const kept = (part: string | Uint8Array): string | Uint8Array => {
    if (part.length <= KEPT_WHOLE) return part;
    return typeof part === 'string' ? part.slice(0, KEPT_START) : startOf(part);
  };
  if (![...(args ?? []), stdin ?? ''].some(({ length }) => length > KEPT_WHOLE)) return command;
  return {
    ...command,
    ...(args && { args: args.map(kept) }),
    ...(stdin !== undefined && { stdin: kept(stdin) }),
    caveat: command.caveat ?? 'cut',
  };
}

function startOf(bytes: Uint8Array): Uint8Array {
  let end = KEPT_START;
  // Moves back to the start of a UTF-8 character, by three bytes at most.
  while (end > KEPT_START - 3 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end--;
  return bytes.slice(0, end);
}

/** The default limit for text from outside, such as a server's name or a program's error. Characters. */
const MAX_TEXT = 500;

/** Cuts a text to `max` characters, and adds an ellipsis when it does. */
export function truncated(text: string, max = MAX_TEXT): string {
  if (text.length <= max) return text;
  // Copies through a buffer, because a slice would keep the whole text in memory.
  const start = Buffer.from(text.slice(0, max), 'utf16le').toString('utf16le');
  return `${start.replace(/[\uD800-\uDBFF]$/, '')}…`;
}
