/** Makes CodeMirror wrap long lines at the same places as the printed code. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { breaksIn, hyphenated } from './line-breaks.ts';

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

export const lineWrapping: Extension = [
  EditorView.lineWrapping,
  marks,
  // A space without width, which isn't part of the program.
  EditorView.theme({ '.joint::after': { content: '"\\200b"' } }),
];
