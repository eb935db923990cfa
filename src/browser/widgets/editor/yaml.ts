/** YAML in CodeMirror: the page's colors, and indentation that follows the line above. */
import { yaml } from '@codemirror/lang-yaml';
import { indentService, syntaxHighlighting } from '@codemirror/language';
import { Compartment, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { type Highlighter, tagHighlighter, tags } from '@lezer/highlight';

/** The classes are in src/browser/base/styles/code.css. */
export const yamlColors: Highlighter = tagHighlighter([
  { tag: tags.definition(tags.propertyName), class: 'hl-key' },
  { tag: tags.string, class: 'hl-string' },
  { tag: [tags.labelName, tags.typeName, tags.meta], class: 'hl-constant' },
  { tag: tags.comment, class: 'hl-comment' },
]);

/** In a list, the next line starts below the item's first key. */
const INDENTATION = /^ *(?:- +(?=[^\s:]+:(?: |$)))?/;

/** A key without a value, or with a `|` or `>`, whose value follows on the next lines. */
const OPENS_BLOCK = /^[^#]*:(?: +[|>][+-]?| +&\S+)? *(?: #.*)?$/;

export interface YamlOptions {
  /** Enter after `key:` adds two spaces. In the terminal's vi and nano, people type those themselves. */
  readonly indentsBlocks?: boolean;
}

/** The language's own indentation guesses from the syntax tree, which is broken while you type. */
const indentation = ({ indentsBlocks = true }: YamlOptions): Extension =>
  indentService.of((context, position) => {
    const { doc } = context.state;
    const above =
      context.simulatedBreak === null
        ? doc.lineAt(Math.max(0, doc.lineAt(position).from - 1))
        : context.lineAt(position, -1);
    const isDeeper = indentsBlocks && context.simulatedBreak !== null && OPENS_BLOCK.test(above.text);
    return (INDENTATION.exec(above.text)?.[0].length ?? 0) + (isDeeper ? 2 : 0);
  });

export const yamlSupport = (options: YamlOptions = {}): Extension => [
  indentation(options),
  yaml(),
  syntaxHighlighting(yamlColors),
];

/** YAML that also knows Kubernetes' fields. Those load when the editor first gets the focus or the pointer, and typing doesn't wait for them. */
export function manifestSupport(options?: YamlOptions): Extension {
  const fields = new Compartment();
  const load = async (view: EditorView): Promise<void> => {
    const { assistance } = await import('./manifest/assistance.ts');
    if (fields.get(view.state) === loader) view.dispatch({ effects: fields.reconfigure(assistance()) });
  };
  const loader = EditorView.domEventObservers({
    focus: (_event, view) => void load(view).catch(console.warn),
    pointerenter: (_event, view) => void load(view).catch(console.warn),
  });
  return [yamlSupport(options), fields.of(loader)];
}
