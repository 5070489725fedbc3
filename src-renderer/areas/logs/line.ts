import type { LogRow } from '@shared/contract/logs';

/** Characters of a line that its row draws: more never fits, and a line can have 65,536. */
const DRAWN = 600;

/** The part of the message that a row draws. Line ends and tabs become spaces. */
export function messageLine({ message }: LogRow): string {
  return message.slice(0, DRAWN).replace(/\s*[\t\r\n]+\s*/g, ' ');
}

/** The fields as `name=value`, strings without quotes: by default the part that a row draws. */
export function fieldsLine({ fields }: LogRow, maxLength = DRAWN): string {
  let line = '';
  for (const { name, value } of fields) {
    if (line.length > maxLength) break;
    line += `${line === '' ? '' : '  '}${name}=${shortValue(value)}`;
  }
  return line.slice(0, maxLength);
}

function shortValue(json: string): string {
  return json.startsWith('"') ? json.slice(1, -1) : json;
}

/**
 * A field's value in readable form: a string as its text with its line ends (a stack trace), a list or an
 * object indented. Integers that JavaScript would round stay as written.
 */
export function prettyValue(json: string): string {
  if (/^[[{]/.test(json) && /\d{16}/.test(json)) return json;
  try {
    const value: unknown = JSON.parse(json);
    if (typeof value === 'string') return value;
    return typeof value === 'object' && value !== null ? JSON.stringify(value, null, 2) : json;
  } catch {
    return json;
  }
}

/** The line as JSON, with etcd's own names and every digit as etcd wrote it; the node comes first. */
export function asJson(row: LogRow): string {
  return `{\n  ${jsonMembers(row).join(',\n  ')}\n}`;
}

/** The same on one line. */
export function asJsonLine(row: LogRow): string {
  return `{${jsonMembers(row).join(', ')}}`;
}

function jsonMembers({ node, level, at, caller, message, fields }: LogRow): string[] {
  const members: [string, string][] = [
    ['node', JSON.stringify(node)],
    ['level', JSON.stringify(level)],
  ];
  if (at !== null) members.push(['ts', JSON.stringify(at)]);
  if (caller !== null) members.push(['caller', JSON.stringify(caller)]);
  members.push(['msg', JSON.stringify(message)]);
  for (const { name, value } of fields) members.push([name, value]);
  return members.map(([name, value]) => `${JSON.stringify(name)}: ${value}`);
}
