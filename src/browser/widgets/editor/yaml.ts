/** YAML in CodeMirror: the page's colors, indentation that follows the line above, and a text to stay in sync with. */
import { yaml } from '@codemirror/lang-yaml';
import { indentService, syntaxHighlighting } from '@codemirror/language';
import { Compartment, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import { type Highlighter, tagHighlighter, tags } from '@lezer/highlight';
import type { ReadonlySignal } from '@preact/signals';
import { loadQuietly } from '../../base/loading/load.ts';

/** Maps YAML tokens to the highlighting classes in src/browser/base/styles/code.css. */
export const yamlColors: Highlighter = tagHighlighter([
  { tag: tags.definition(tags.propertyName), class: 'hl-key' },
  { tag: tags.string, class: 'hl-string' },
  { tag: [tags.labelName, tags.typeName, tags.meta], class: 'hl-constant' },
  { tag: tags.comment, class: 'hl-comment' },
]);

/**
 * Matches the indentation to carry over to the next line. It includes the dash of `- key:`, so that the
 * item's keys line up.
 */
const INDENTATION = /^ *(?:- +(?=[^\s:]+:(?: |$)))?/;

/** A key without a value, or with a `|` or `>`, whose value follows on the next lines. */
const OPENS_BLOCK = /^[^#]*:(?: +[|>][+-]?| +&\S+)? *(?: #.*)?$/;

export interface YamlOptions {
  /**
   * Whether Enter after `key:` indents by two more spaces. It's off in the terminal's vi and nano, where
   * people type the spaces.
   */
  readonly indentsBlocks?: boolean;
}

/**
 * Indents based on the line above. CodeMirror's default uses the syntax tree, which is often broken during
 * typing.
 */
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

/**
 * YAML support with Kubernetes completions and linting, which load in the background on the first focus or
 * hover.
 */
export function manifestSupport(options?: YamlOptions): Extension {
  const fields = new Compartment();
  const addAssistance = async (view: EditorView): Promise<void> => {
    const { assistance } = await loadQuietly(() => import('./manifest/assistance.ts'));
    if (fields.get(view.state) === loader) view.dispatch({ effects: fields.reconfigure(assistance()) });
  };
  const loader = EditorView.domEventObservers({
    focus: (_event, view) => void addAssistance(view),
    pointerenter: (_event, view) => void addAssistance(view),
  });
  return [yamlSupport(options), fields.of(loader)];
}

/** Calls `write` after each edit, and updates the editor if `text` changes elsewhere, such as in another tab. */
export const syncWith = (text: ReadonlySignal<string>, write: (edited: string) => void): Extension => [
  EditorView.updateListener.of(({ docChanged, state }) => {
    if (docChanged && !state.toText(text.peek()).eq(state.doc)) write(state.doc.toString());
  }),
  ViewPlugin.define((view) => ({
    destroy: text.subscribe((insert) => {
      const { doc } = view.state;
      if (!view.state.toText(insert).eq(doc)) view.dispatch({ changes: { from: 0, to: doc.length, insert } });
    }),
  })),
];
