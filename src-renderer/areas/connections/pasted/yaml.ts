/** A scalar of a YAML or JSON text, and the names that lead to it. Items of a list are named `#0`, `#1` and so on. */
export interface Entry {
  readonly path: readonly string[];
  readonly value: string;
}

/** Deeper maps and lists are left out; a manifest about etcd has about ten levels. */
const MAX_DEPTH = 20;

/** Whether a line of the text has the form `name: value`, or the whole text that of JSON: `[Unit]` and a prompt are none. */
export function looksLikeYaml(text: string): boolean {
  return (
    /^[ \t]*(?:- +)*["']?[\w./-]+["']?[ \t]*:(?:\s|$)/m.test(text) || /^\s*(?:\{|\[\s*["'{[])/.test(text)
  );
}

/**
 * The scalars of a YAML or JSON text, as far as files about etcd use YAML: maps and lists by indentation or in
 * brackets, quotes, comments, block scalars. Never throws: what it cannot read it leaves out. Goes through the text once,
 * and stops after `max` scalars. Empty ones count too, although they are left out.
 */
export function yamlEntries(text: string, max = Infinity): readonly Entry[] {
  const lines = linesOf(text);
  const entries: Entry[] = [];
  let frames: Frame[] = [];
  for (let at = 0; at < lines.length && entries.length < max;) {
    const { text: line, end } = lines[at++] ?? NO_LINE;
    if (/^\s*(#|---|\.\.\.|$)/.test(line)) continue;
    let indent = indentOf(line);
    let rest = line.slice(indent);
    for (let dash; frames.length < MAX_DEPTH && (dash = /^-(?: +|$)/.exec(rest)?.[0]) !== undefined;) {
      frames = frames.filter((frame) => frame.indent < indent || (frame.indent === indent && !frame.isItem));
      const list = frames.at(-1) ?? root(frames);
      frames.push({ indent, name: `#${list.items++}`, isItem: true, items: 0 });
      rest = rest.slice(dash.length);
      indent += dash.length;
    }
    const [, quoted, plain, value] =
      /^(?:("[^"]*"|'[^']*')\s*|([^\s#"'[{][^:#]*)):(?:\s+(.*))?$/s.exec(rest) ?? [];
    const name = quoted ?? plain?.trimEnd();
    if (name !== undefined) {
      frames = frames.filter((frame) => frame.indent < indent);
      if (frames.length < MAX_DEPTH) frames.push({ indent, name: unquoted(name), isItem: false, items: 0 });
    }
    const said = name === undefined ? rest : (value ?? '');
    const path = frames.map((frame) => frame.name).filter((each) => each !== '');
    if (/^[|>][+-]?\d?\s*(#.*)?$/.test(said)) {
      const begin = at;
      const outer = frames.at(-1)?.indent ?? -1;
      while (at < lines.length && isInside(lines[at] ?? NO_LINE, outer)) at++;
      const block = lines.slice(begin, at).map((each) => each.text);
      entries.push({ path, value: block.join('\n') });
    } else if (/^[{[]/.test(said)) {
      const flow = new Flow(text, end - said.length, max);
      flow.read(path, entries);
      while (at < lines.length && (lines[at - 1] ?? NO_LINE).end < flow.at) at++;
    } else entries.push({ path, value: unquoted(said) });
  }
  return entries.filter(({ value }) => value !== '');
}

interface Line {
  readonly text: string;
  /** Where it ends in the whole text, before its line break. */
  readonly end: number;
}
const NO_LINE: Line = { text: '', end: 0 };

function linesOf(text: string): readonly Line[] {
  let begin = 0;
  return text.split('\n').map((raw) => {
    const line = raw.endsWith('\r') ? raw.slice(0, -1) : raw;
    const end = begin + line.length;
    begin += raw.length + 1;
    return { text: line, end };
  });
}

function indentOf(line: string): number {
  return /^ */.exec(line)?.[0].length ?? 0;
}

/** Whether a line belongs to a block scalar in something that is indented so far. */
function isInside({ text }: Line, outer: number): boolean {
  return text.trim() === '' || indentOf(text) > outer;
}

interface Frame {
  readonly indent: number;
  readonly name: string;
  readonly isItem: boolean;
  /** How many items of its list were read. */
  items: number;
}

/** The top level of a text that is a list. */
function root(frames: Frame[]): Frame {
  const frame: Frame = { indent: -1, name: '', isItem: false, items: 0 };
  frames.push(frame);
  return frame;
}

function unquoted(text: string): string {
  const [, double, single] = /^(?:"((?:\\.|[^"\\])*)"|'((?:''|[^'])*)')\s*(?:#.*)?$/.exec(text) ?? [];
  if (double !== undefined) return double.replace(/\\(.)/g, '$1');
  if (single !== undefined) return single.replaceAll("''", "'");
  return text.replace(/(^|\s)#.*$/s, '').trim();
}

/** Reads `{name: value, list: [a, b]}`, and so JSON, from a place in a text on. */
class Flow {
  #at: number;

  constructor(
    readonly text: string,
    at: number,
    readonly maxEntries: number,
  ) {
    this.#at = at;
  }

  /** Where it has ended. */
  get at(): number {
    return this.#at;
  }

  /** Adds the scalars of what stands here, which `path` leads to. */
  read(path: readonly string[], entries: Entry[]): void {
    const open = path.length < MAX_DEPTH ? this.#take(/[{[]/y) : '';
    if (open === '') {
      entries.push({ path, value: this.#scalar() });
      return;
    }
    for (let item = 0; this.#take(/[}\]]/y) === '' && this.#at < this.text.length; item++) {
      if (entries.length >= this.maxEntries) return;
      const before = this.#at;
      const name = open === '{' ? this.#name() : `#${item}`;
      this.read([...path, name], entries);
      this.#take(/,/y);
      if (this.#at === before) this.#at++;
    }
  }

  #name(): string {
    const name = this.#scalar(/[^,}\]:\n]*/y);
    this.#take(/:/y);
    return name;
  }

  #scalar(plain = /[^,}\]\n]*/y): string {
    return unquoted(this.#take(/"(?:\\.|[^"\\])*"|'(?:''|[^'])*'/y) || this.#take(plain));
  }

  /** Skips blanks, and takes what matches there; '' when nothing does. */
  #take(pattern: RegExp): string {
    this.#skip(/\s*/y);
    return this.#skip(pattern);
  }

  #skip(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const [found = ''] = pattern.exec(this.text) ?? [];
    this.#at += found.length;
    return found;
  }
}
