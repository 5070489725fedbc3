import { isJson } from '@shared/values/json';
// The package's main file is UMD, whose requires a bundler cannot follow.
import { type Node, parseTree } from 'jsonc-parser/lib/esm/main.js';

/** A JSON value with its whitespace. Nothing is converted, so long numbers and escapes stay as they are written. */
export interface JsonNode {
  /** `other` is a scalar, or a container that is too deep to look into. */
  readonly kind: 'object' | 'array' | 'other';
  readonly text: string;
  /** The text without whitespace between its tokens. */
  readonly compact: string;
  readonly members: readonly JsonMember[];
  /** The whitespace before the closing bracket. */
  readonly end: string;
}

/** A field of an object, or an item of an array, whose `name`, `quoted` and `colon` are empty. */
export interface JsonMember {
  /** The whitespace before it, with the comma. */
  readonly gap: string;
  readonly name: string;
  /** The name as it is written. */
  readonly quoted: string;
  /** The colon with its whitespace. */
  readonly colon: string;
  readonly value: JsonNode;
}

const MAX_DEPTH = 100;

/** The tree of a JSON text; null when it is not JSON, or too deep for the parser. */
export function jsonTree(text: string): JsonNode | null {
  try {
    const root = isJson(text) ? parseTree(text) : undefined;
    return root ? nodeOf(text, root, 0) : null;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** Puts the brackets of an object or an array around its content. */
export function bracketed(kind: JsonNode['kind'], content: string): string {
  return kind === 'object' ? `{${content}}` : `[${content}]`;
}

/** A member without whitespace. */
export function compactMember(quoted: string, value: string): string {
  return quoted ? `${quoted}:${value}` : value;
}

const endOf = ({ offset, length }: Node) => offset + length;

function nodeOf(json: string, node: Node, depth: number): JsonNode {
  const { type: kind, offset, children = [] } = node;
  const text = json.slice(offset, endOf(node));
  if ((kind !== 'object' && kind !== 'array') || depth > MAX_DEPTH)
    return { kind: 'other', text, compact: text, members: [], end: '' };
  let at = offset + 1;
  const members = children.map((child): JsonMember => {
    const [name, value = child] = kind === 'object' ? (child.children ?? []) : [];
    const gap = json.slice(at, child.offset);
    at = endOf(child);
    return {
      gap,
      name: name ? String(name.value) : '',
      quoted: name ? json.slice(name.offset, endOf(name)) : '',
      colon: name ? json.slice(endOf(name), value.offset) : '',
      value: nodeOf(json, value, depth + 1),
    };
  });
  const content = members.map(({ quoted, value }) => compactMember(quoted, value.compact)).join(',');
  return { kind, text, compact: bracketed(kind, content), members, end: json.slice(at, endOf(node) - 1) };
}
