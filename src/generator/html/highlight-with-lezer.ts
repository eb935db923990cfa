import { yamlLanguage } from '@codemirror/lang-yaml';
import { lineClasses } from '../../browser/base/code/indentation.ts';
import { tokensOf } from '../../browser/widgets/editor/highlight.ts';
import { yamlColors } from '../../browser/widgets/editor/yaml.ts';
import { escapeHtml } from './escape-html.ts';

/** Colors YAML as the editor does. The result has one `<span class="line">` for each line. */
export function highlightYaml(code: string): string {
  return tokensOf(code, yamlLanguage, yamlColors)
    .map((tokens) => {
      const html = tokens.map(({ text, class: color }) =>
        color ? `<span class="${color}">${escapeHtml(text)}</span>` : escapeHtml(text),
      );
      return `<span class="${lineClasses(tokens.map(({ text }) => text).join(''))}">${html.join('')}</span>`;
    })
    .join('\n');
}
