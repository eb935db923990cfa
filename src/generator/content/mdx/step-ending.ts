/** Puts a step's `<Ending>` after "Try it", so that the answer and Next come before the exercise. */
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineMdastPlugin } from 'satteri';
import { textOf } from './mdx.ts';

export const stepEnding = defineMdastPlugin({
  name: 'step-ending',
  heading(node, context) {
    const file = context.fileURL ? fileURLToPath(context.fileURL) : '';
    if (node.depth !== 2 || basename(dirname(file)) !== 'steps') return;
    const previous = context
      .parent(node)
      .children.slice(0, context.indexOf(node))
      .findLast((each) => each.type === 'heading' && each.depth === 2);
    if (!previous || !textOf(previous).startsWith('Try it')) return;
    context.insertBefore(node, {
      type: 'mdxJsxFlowElement',
      name: 'Ending',
      attributes: [{ type: 'mdxJsxAttribute', name: 'of', value: basename(file, '.mdx') }],
      children: [],
    });
  },
});
