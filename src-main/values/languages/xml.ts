import { parser } from '@lezer/xml';
import { checkSize, EncodeError } from '../format/format';

type Node = ReturnType<typeof parser.parse>['topNode'];

/** Deeper elements stay as they are. */
const MAX_DEPTH = 100;
const WRONG = ['MismatchedCloseTag', 'MissingCloseTag', 'InvalidEntity'];

/** Indents XML by two spaces. An element with text of its own stays as it is, because its whitespace may count. */
export function formatXml(text: string): string {
  const tree = parser.parse(text);
  tree.iterate({
    enter({ type, from }) {
      if (type.isError || WRONG.includes(type.name)) throw new EncodeError(from);
    },
  });
  const sourceOf = ({ from, to }: Node) => text.slice(from, to);
  const partsOf = (node: Node) =>
    childrenOf(node).filter((part) => part.name !== 'Text' || /[^ \t\r\n\ufeff]/.test(sourceOf(part)));
  const top = partsOf(tree.topNode);
  const stray = top.find(isText) ?? top.filter(isElement)[1];
  if (stray) throw new EncodeError(stray.from);

  let out = text.startsWith('\ufeff') ? '\ufeff' : '';
  function write(node: Node, depth: number): void {
    const parts = isElement(node) && depth < MAX_DEPTH ? partsOf(node) : [];
    const isKept = parts.slice(0, 1).some((tag) => sourceOf(tag).includes('xml:space'));
    if (isKept || parts.some(isText) || !parts.some(isElement)) {
      out += `${'  '.repeat(depth)}${sourceOf(node)}\n`;
      checkSize(out.length);
    } else for (const part of parts) write(part, part.name.endsWith('Tag') ? depth : depth + 1);
  }
  for (const node of top) write(node, 0);
  return out;
}

const isElement = ({ name }: Node) => name === 'Element';
const isText = ({ name }: Node) => ['Text', 'Cdata', 'EntityReference', 'CharacterReference'].includes(name);

function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (let child = node.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}
