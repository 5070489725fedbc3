/** An address as a list has it: a host and a port, with or without a scheme. */
const ADDRESS = /^(?:https?:\/\/)?(?:\[[\da-f:.]+\]|[\w.-]+):\d+\/?$/i;

/** The titles of the columns that hold addresses. */
const TITLES = /\b(?:ENDPOINT|(?:CLIENT|PEER)[\s_-]?(?:ADDRS?|URLS?))\b/g;

const isForClients = (title: string) => !title.startsWith('PEER');

/** Longer texts are no list of endpoints. Characters. */
const MAX_LENGTH = 50_000;

/**
 * The endpoints in what etcdctl prints (`member list`, `endpoint status`, `endpoint health`; lines, JSON or a table), in
 * another tool's table of members, or in a list of JSON, YAML, or with comments. null for another text.
 */
export function listedEndpoints(text: string): readonly string[] | null {
  if (text.length > MAX_LENGTH) return null;
  const lines = text
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter(Boolean);
  const printed = inTable(lines) ?? inColumns(lines) ?? inFields(text) ?? lines.flatMap(inLine);
  const found = (printed.length > 0 ? printed : lines.flatMap(inList)).filter(Boolean);
  return found.length > 0 && found.every((each) => ADDRESS.test(each)) ? [...new Set(found)] : null;
}

/** What stands below the title of the addresses; null when there is no such title. */
function inTable(lines: readonly string[]): readonly string[] | null {
  const rows = lines
    .filter((line) => /^[|│]/.test(line))
    .map((line) => line.split(/[|│]/).map((cell) => cell.trim()));
  const column = rows[0]?.findIndex((title) => title.toUpperCase().match(TITLES)?.some(isForClients)) ?? -1;
  return column < 0 ? null : rows.slice(1).flatMap((row) => (row[column] ?? '').split(/[\s,]+/));
}

/**
 * The same for a table without borders. Copying may change its spaces, so the addresses of a row are counted. A member
 * that has not started has too few.
 */
function inColumns(lines: readonly string[]): readonly string[] | null {
  const head = lines.findIndex((line) => line.match(TITLES)?.some(isForClients));
  const titles = lines[head]?.match(TITLES);
  if (!titles) return null;
  const found = lines.slice(head + 1).flatMap((line) => {
    const cells = line.replaceAll(/,\s+/g, ',').split(/\s+/);
    const addresses = cells.map((cell) => cell.split(',')).filter(([first = '']) => ADDRESS.test(first));
    return addresses.length < titles.length ? [] : (addresses[titles.findIndex(isForClients)] ?? []);
  });
  return found.length > 0 ? found : null;
}

/** The `clientURLs` of members, in JSON or as `name=value`; null when there are none. */
function inFields(text: string): readonly string[] | null {
  const fields = [...text.matchAll(/\bclientURLs(?:=(\S*)|"\s*:\s*\[((?:\s*"[^"]*",?)*))/g)];
  return fields.length > 0
    ? fields.flatMap(([, plain, json]) => (plain ?? json ?? '').split(/[\s,"]+/))
    : null;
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
