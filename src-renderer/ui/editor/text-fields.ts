/** The field that a line of YAML, TOML or properties sets, with its indentation. */
export const fieldOf = (line: string) =>
  /^(\s*(?:export +)?["']?[\w./-]+["']?)\s*(?:=|:(?!\/\/))/.exec(line)?.[1];

/** Whether two runs of lines set a field of the same name. */
export function setSameField(some: readonly string[], other: readonly string[]): boolean {
  const fields = new Set(some.map(fieldOf));
  fields.delete(undefined);
  return other.some((line) => fields.has(fieldOf(line)));
}

/** The lines `[from, to)` of a field, with those that are indented below it. */
export interface FieldLines {
  readonly from: number;
  to: number;
}

/** The fields of a text by their paths, in the order of the text; null for a path that occurs twice. Leaves out the items of lists. */
export function fieldsIn(lines: readonly string[]): Map<string, FieldLines | null> {
  const fields = new Map<string, FieldLines | null>();
  const open: { readonly indent: number; readonly path: string | null; readonly lines: FieldLines }[] = [];
  let section: string | null = '';
  for (const [at, line] of lines.entries()) {
    if (/^\s*(?:#|$)/.test(line)) continue;
    // A list may stand at the indentation of its field.
    const indent = line.search(/\S/) + (/^\s*- /.test(line) ? 0.5 : 0);
    while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
    for (const outer of open) outer.lines.to = at + 1;
    if (/^(?:\[|---)/.test(line) && (at > 0 || line.startsWith('[')))
      section = /^\[[^[]/.test(line) ? line.trim() : null;
    const outer = open.at(-1);
    const [parent, name] = [outer ? outer.path : section, fieldOf(line)?.trim()];
    const path = parent === null || name === undefined ? null : `${parent}\n${name}`;
    const own = { from: at, to: at + 1 };
    open.push({ indent, path, lines: own });
    if (path !== null) fields.set(path, fields.has(path) ? null : own);
  }
  return fields;
}
