/** An editor for a YAML file that an instructor writes, such as a mystery or an agenda, with the list of its mistakes. */

import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { RefObject, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { YamlProblem } from '../../../explain/yaml-file/file-format.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import { CONFLICT_MESSAGE } from '../../state/saved-work/draft.ts';
import { indentPastedCode } from './indent-paste.ts';
import { syncWith, yamlSupport } from './yaml.ts';

interface FieldProps {
  readonly draft: Draft;
  readonly label: string;
  readonly status: string;
  readonly problems: readonly YamlProblem[];
  /** The line that the cursor starts on, counted from 1. */
  readonly startLine?: number;
  /** Gets the editor, for a parent that changes the text at the cursor. */
  readonly editorRef?: RefObject<EditorView | undefined>;
  /** Called with the cursor's line, counted from 1, after each edit or move. */
  onCursor?(line: number): void;
}

export function YamlField({
  draft,
  label,
  status,
  problems,
  startLine,
  editorRef,
  onCursor,
}: FieldProps): VNode {
  const field = useRef<HTMLDivElement>(null);
  const ownRef = useRef<EditorView | undefined>(undefined);
  const editor = editorRef ?? ownRef;
  useLayoutEffect(() => {
    const view = (editor.current = openEditor(draft, label, field.current as HTMLElement, onCursor));
    if (startLine) {
      const { from } = view.state.doc.line(Math.min(startLine, view.state.doc.lines));
      view.dispatch({
        selection: { anchor: from },
        effects: EditorView.scrollIntoView(from, { y: 'center' }),
      });
    }
    return () => view.destroy();
  }, [draft, label, startLine, editor, onCursor]);
  return (
    <div class="yaml-field">
      <div class="field" ref={field} />
      <p aria-live="polite" aria-atomic="true">
        {status} {draft.conflicts.value.length > 0 && CONFLICT_MESSAGE}
      </p>
      <ul role="list" aria-label="Mistakes">
        {problems.map(({ line, message }, index) => (
          <li key={index}>
            <button type="button" onClick={() => selectLine(editor.current as EditorView, line)}>
              Line {line}
            </button>{' '}
            {message}
          </li>
        ))}
      </ul>
    </div>
  );
}

interface ButtonProps {
  readonly class: string;
  readonly label?: string;
  /** The file types to offer, as in the `accept` attribute. */
  readonly accept?: string;
  onOpen(file: File): Promise<void>;
}

export function OpenFileButton({
  label = 'Open a file',
  accept = '.yaml,.yml,.txt',
  ...props
}: ButtonProps): VNode {
  const open = async (input: HTMLInputElement): Promise<void> => {
    if (input.files?.[0]) await props.onOpen(input.files[0]);
    input.value = '';
  };
  return (
    <label class={`open-file ${props.class}`}>
      {label} <input type="file" accept={accept} onChange={({ currentTarget }) => void open(currentTarget)} />
    </label>
  );
}

function selectLine(view: EditorView, line: number): void {
  const { from, to } = view.state.doc.line(Math.min(line, view.state.doc.lines));
  view.dispatch({
    selection: { anchor: from, head: to },
    effects: EditorView.scrollIntoView(from, { y: 'center' }),
  });
  view.focus();
}

const openEditor = (
  draft: Draft,
  label: string,
  parent: HTMLElement,
  onCursor: FieldProps['onCursor'],
): EditorView =>
  new EditorView({
    parent,
    doc: draft.text.peek(),
    extensions: [
      yamlSupport(),
      history(),
      lineNumbers(),
      keymap.of([...historyKeymap, ...defaultKeymap]),
      EditorView.clipboardInputFilter.of((text, state) =>
        indentPastedCode(text, state.sliceDoc(0, state.selection.main.from)),
      ),
      EditorView.contentAttributes.of({ tabindex: '0', 'aria-label': label }),
      syncWith(draft.text, (text) => draft.write(text)),
      EditorView.updateListener.of(({ docChanged, selectionSet, state }) => {
        if (docChanged || selectionSet) onCursor?.(state.doc.lineAt(state.selection.main.head).number);
      }),
    ],
  });
