import { repeatedName } from '@shared/values/json';
import { type Document, isScalar, visit } from 'yaml';
import { RepeatedName } from './format';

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
  const repeated = repeatedName(json);
  if (repeated) throw new RepeatedName(repeated.at, repeated.name);
}
