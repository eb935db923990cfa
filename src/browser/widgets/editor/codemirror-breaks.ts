/** Makes CodeMirror wrap long lines at the same places as the static code that it replaces. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { indentClass } from '../../base/code/indentation.ts';
import { findBreakOffsets, hyphenated } from '../../base/code/line-breaks.ts';

const joint = Decoration.mark({ class: 'joint' });
const unbroken = Decoration.mark({ class: 'unbroken' });

const marks = EditorView.decorations.of(({ state, viewport: { from, to } }) => {
  const text = state.sliceDoc(from, to);
  const joints = findBreakOffsets(text).map((at) => joint.range(from + at - 1, from + at));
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
  // Repeat the padding from code.css, which CodeMirror's default would override. Don't set `text-indent` on
  // anything inside a line: typing over it makes the browser copy the indent to the line.
  EditorView.theme({ '.cm-line': { paddingLeft: 'calc(6px + var(--hang))', paddingRight: '6px' } }),
  // A zero-width space allows a line break without changing the program's text.
  EditorView.theme({ '.joint::after': { content: '"\\200b"' } }),
];
