import { type Document, isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import { namesIn } from '../../base/search/json-field';

/**
 * Reads fields of a YAML text, by paths as `fieldOf` takes them: a scalar as it is written, and a map or list as JSON. A field is
 * null when the text is not YAML or lacks it.
 */
export function yamlFieldsAt(paths: readonly string[]): (text: string) => (string | null)[] {
  const ways = paths.map(namesIn);
  // Parsing is slow, so it is left out for a text that lacks a name of each path.
  const needed = ways.map((names) => names.filter((name) => !/^\d+$/.test(name)));
  return (text) => {
    const mayHave = needed.some((names) => names.every((name) => text.includes(name)));
    const document = mayHave ? parseDocument(text, { schema: 'core', uniqueKeys: false }) : null;
    return ways.map((names) => (document?.errors.length === 0 ? fieldAt(document, names) : null));
  };
}

function fieldAt(document: Document, names: readonly string[]): string | null {
  const resolved = (node: unknown) => (isAlias(node) ? node.resolve(document) : node);
  const field = names.reduce<unknown>((node, name) => resolved(childOf(node, name)), document.contents);
  if (isScalar(field)) return field.source ?? null;
  if (!isNode(field)) return null;
  try {
    return JSON.stringify(field.toJS(document));
  } catch {
    // Its aliases go in a circle, or multiply beyond the library's limit.
    return null;
  }
}

function childOf(node: unknown, name: string): unknown {
  if (isSeq(node)) return node.get(name, true);
  return isMap(node) ? node.items.findLast(({ key }) => isScalar(key) && key.source === name)?.value : null;
}
