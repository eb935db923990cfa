/** Makes CodeMirror wrap long lines at the same places as the printed code. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { indentClass } from '../../base/code/indentation.ts';
import { breaksIn, hyphenated } from '../../base/code/line-breaks.ts';

const joint = Decoration.mark({ class: 'joint' });
const unbroken = Decoration.mark({ class: 'unbroken' });

const marks = EditorView.decorations.of(({ state, viewport: { from, to } }) => {
  const text = state.sliceDoc(from, to);
  const joints = breaksIn(text).map((at) => joint.range(from + at - 1, from + at));
  const names = [...text.matchAll(hyphenated)].map(({ index, 0: name }) =>
    unbroken.range(from + index, from + index + name.length),
  );
  return Decoration.set([...joints, ...names], true);
});

const indents = EditorView.decorations.of(({ state, viewport: { from, to } }) => {
  const lines = [...state.sliceDoc(from, to).matchAll(/^ .*/gm)];
  return Decoration.set(
    lines.map(({ index, 0: line }) => Decoration.line({ class: indentClass(line) }).range(from + index)),
  );
});

export const lineWrapping: Extension = [
  EditorView.lineWrapping,
  marks,
  indents,
  // CodeMirror's own padding would replace the one in code.css.
  // Nothing inside a line may have its own `text-indent`: if you type over it, the browser copies that to the line.
  EditorView.theme({ '.cm-line': { paddingLeft: 'calc(6px + var(--hang))', paddingRight: '6px' } }),
  // A space without width, which isn't part of the program.
  EditorView.theme({ '.joint::after': { content: '"\\200b"' } }),
];
