import vue from '@vitejs/plugin-vue';
import {
  createCompoundExpression,
  type ElementNode,
  type ExpressionNode,
  type NodeTransform,
} from '@vue/compiler-core';

/** Attributes that are read, by the eye or by a screen reader. */
export const READ = [
  'title',
  'alt',
  'placeholder',
  'aria-label',
  'aria-description',
  'aria-roledescription',
  'aria-valuetext',
  // A style draws it.
  'data-preview',
];

/**
 * Vue, for the window and its tests. Whatever a template shows goes through `shown` (`src-shared/visible-text.ts`): each
 * `{{ }}` and each bound attribute that is read. So text of others cannot change how the window reads, and no template needs to
 * think of it. Line ends stay in attributes, in `<pre>`, and in what has the class `whitespace-pre-wrap` or `-line`, in the same
 * template.
 */
export function vueWithVisibleText(): ReturnType<typeof vue> {
  return vue({ template: { compilerOptions: { nodeTransforms: [visible] } } });
}

/** How many of the elements around the present node keep line ends. */
const keeping = new WeakMap<object, number>();

/** Exported for its test. Runs after Vue's own transforms have resolved the names in expressions. */
export const visible: NodeTransform = (node, context) => {
  const keeps = keeping.get(context) ?? 0;
  if ('content' in node && typeof node.content === 'object' && !('codegenNode' in node)) {
    node.content = shown(node.content, keeps > 0);
  }
  if (!('tag' in node)) return;
  for (const prop of node.props) {
    if (!('arg' in prop) || prop.name !== 'bind' || !prop.exp || !prop.arg || !('content' in prop.arg))
      continue;
    if (READ.includes(prop.arg.content)) prop.exp = shown(prop.exp, true);
  }
  if (!keepsLines(node)) return;
  keeping.set(context, keeps + 1);
  return () => keeping.set(context, keeps);

  /** The expression stays whole: Vue updates a slot only when it finds a variable of `v-for` or `v-slot` in it. */
  function shown(expression: ExpressionNode, inLines: boolean): ExpressionNode {
    if (context.imports.every(({ path }) => path !== FROM)) {
      context.imports.push({ exp: '{ shown as _shown }', path: FROM });
    }
    return createCompoundExpression(['_shown(', expression, inLines ? ', true)' : ')'], expression.loc);
  }
};

const FROM = '@shared/visible-text';

function keepsLines(element: ElementNode): boolean {
  return (
    element.tag === 'pre' ||
    element.props.some(({ loc }) => /\bwhitespace-pre-(?:wrap|line)\b/.test(loc.source))
  );
}
