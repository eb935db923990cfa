import type { ShikiTransformer } from 'shiki';
import { lineClasses } from '../../browser/base/code/indentation.ts';
import { kindOfColor, syntaxColors, themeNames } from '../../browser/widgets/editor/syntax-kinds.ts';

/**
 * Replaces Shiki's inline styles, which would be a tenth of a page's size, with the classes in
 * src/browser/base/styles/code.css.
 */
const classesForStyles: ShikiTransformer = {
  name: 'classes-for-styles',
  // The page's own style sheet gives the block its colors.
  pre(pre) {
    delete pre.properties['style'];
  },
  line(line, number) {
    line.properties['class'] = lineClasses(this.source.split('\n')[number - 1] ?? '');
    line.children = line.children.flatMap((child) => {
      if (child.type !== 'element') return [child];
      const { style } = child.properties;
      const [, light = ''] =
        /^color:light-dark\((#\w+), #\w+\);--shiki-light:#\w+;--shiki-dark:#\w+$/.exec(String(style)) ?? [];
      if (light === syntaxColors.text.light) return child.children;
      const kind = kindOfColor(light);
      if (kind) child.properties = { class: `hl-${kind}` };
      return [child];
    });
  },
};

/**
 * Marks blocks of text that's aligned in columns, so that src/browser/base/styles/code.css fits them to the
 * width instead of wrapping them.
 */
const fittedColumns: ShikiTransformer = {
  name: 'fitted-columns',
  pre(pre) {
    const lines = this.source.trimEnd().split('\n');
    if (this.options.lang !== 'text' || !lines.every((line) => /\S {2,}\S/.test(line))) return;
    this.addClassToHast(pre, 'columns');
    pre.properties['style'] = `--characters:${Math.max(...lines.map(({ length }) => length))}`;
  },
};

/** How Shiki colors the code blocks in MDX. highlight-with-shiki.ts gives programs the same colors. */
export const codeTheme = {
  themes: themeNames,
  defaultColor: 'light-dark()' as const,
  transformers: [classesForStyles, fittedColumns],
};
