/** An address as a list has it: a host and a port, with or without a scheme. */
const ADDRESS = /^(?:https?:\/\/)?(?:\[[\da-f:.]+\]|[\w.-]+):\d+\/?$/i;

/** Longer texts are no list of endpoints. Characters. */
const MAX_LENGTH = 50_000;

/**
 * The endpoints in what etcdctl prints (`member list`, `endpoint status`, `endpoint health`; lines or a table), or in a list of
 * JSON, YAML, or with comments. null for another text.
 */
export function listedEndpoints(text: string): readonly string[] | null {
  if (text.length > MAX_LENGTH) return null;
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const printed = inTable(lines) ?? lines.flatMap(inLine);
  const found = (printed.length > 0 ? printed : lines.flatMap(inList)).filter(Boolean);
  return found.length > 0 && found.every((each) => ADDRESS.test(each)) ? [...new Set(found)] : null;
}

/** What stands below the title of the addresses; null when there is no such title. */
function inTable(lines: readonly string[]): readonly string[] | null {
  const rows = lines
    .filter((line) => /^[|│]/.test(line))
    .map((line) => line.split(/[|│]/).map((cell) => cell.trim()));
  const column = rows[0]?.findIndex((title) => /^(ENDPOINT|CLIENT ADDRS)$/.test(title)) ?? -1;
  return column < 0 ? null : rows.slice(1).flatMap((row) => (row[column] ?? '').split(/[\s,]+/));
}

/** The addresses for clients in a line of output: a member has others for its peers before them. */
function inLine(line: string): readonly string[] {
  const member = /^[\da-f]+, (?:un)?started, [^,]*, \S*, (\S*?)(?:, (?:true|false))?$/.exec(line)?.[1];
  const asked = /^(\S+)(?:, [\da-f]+, \d+\.\d+\.| is (?:un)?healthy)/.exec(line)?.[1];
  return (member ?? asked ?? '').split(',').filter(Boolean);
}

/** The items of a line of a list, without what stands around them. */
function inList(line: string): readonly string[] {
  return line
    .replace(/^-\s|#.*$/gs, '')
    .replace(/^\[(?=["'\s]|http|$)|(?<=["'\s\d/,]|^)\],?$/g, '')
    .split(/[\s,;]+/)
    .map((item) => item.replaceAll(/^["'“‘]|["'”’]$/g, ''));
}
