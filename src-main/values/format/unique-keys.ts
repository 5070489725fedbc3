import { type Document, isScalar, visit } from 'yaml';
import { RepeatedName } from './format';

const STRING_OR_BRACE = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]/g;

/** Throws at the second of two equal keys in YAML. The library's own check takes half a minute for 70,000 keys. */
export function checkUniqueKeys(document: Document): void {
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key) || key.value === '<<') continue;
        if (seen.has(key.value)) throw new RepeatedName(key.range?.[0], String(key));
        seen.add(key.value);
      }
    },
  });
}

/** The same for valid JSON, whose parser would silently keep the last one. */
export function checkUniqueNames(json: string): void {
  const open: Set<string>[] = [];
  for (const { 0: token, 1: quoted = '', 2: colon, index } of json.matchAll(STRING_OR_BRACE)) {
    if (token === '{') open.push(new Set());
    else if (token === '}') open.pop();
    else if (colon) {
      const name = quoted.includes('\\') ? String(JSON.parse(quoted)) : quoted.slice(1, -1);
      if (open.at(-1)?.has(name)) throw new RepeatedName(index, name);
      open.at(-1)?.add(name);
    }
  }
}
