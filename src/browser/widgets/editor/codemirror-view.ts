/**
 * CodeMirror extensions for cards. They hide folded lines, highlight the values that the picture's controls
 * edit, and mark lines with errors.
 */
import {
  EditorSelection,
  EditorState,
  type Extension,
  StateEffect,
  StateField,
  type Text,
} from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import type { EditorProblem, LineRange, LineSpan } from './editor.ts';

/** Defines a set of decorations that move with edits, and an effect that replaces them. */
function defineDecorationLayer<Value>(decorate: (value: Value, doc: Text) => DecorationSet) {
  const effect = StateEffect.define<Value>();
  const field = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update: (shown, { effects, changes, newDoc }) =>
      effects.reduce(
        (set, each) => (each.is(effect) ? decorate(each.value, newDoc) : set),
        shown.map(changes),
      ),
    provide: (self) => EditorView.decorations.from(self),
  });
  return { effect, field };
}

const hidden = Decoration.replace({ block: true });

export const inView = defineDecorationLayer<LineRange>(([first, last], doc) =>
  Decoration.set([
    ...(first > 1 && first <= doc.lines ? [hidden.range(0, doc.line(first - 1).to)] : []),
    ...(last < doc.lines ? [hidden.range(doc.line(last + 1).from, doc.length)] : []),
  ]),
);

export const settings = defineDecorationLayer<readonly LineSpan[]>((spans, doc) =>
  Decoration.set(
    spans.map(({ line, from, to }) =>
      Decoration.mark({ class: 'setting' }).range(doc.line(line).from + from, doc.line(line).from + to),
    ),
    true,
  ),
);

export const wrongLines = defineDecorationLayer<readonly EditorProblem[]>((problems, doc) =>
  Decoration.set(
    problems
      .filter(({ line }) => line >= 1 && line <= doc.lines)
      .map(({ line }) => Decoration.line({ class: 'wrong' }).range(doc.line(line).from)),
    true,
  ),
);

const selectionInView = EditorState.transactionFilter.of((transaction) => {
  const { selection, startState, docChanged } = transaction;
  if (!selection || docChanged) return transaction;
  let [start, end] = [0, startState.doc.length];
  startState.field(inView.field).between(start, end, (from, to) => {
    if (from === 0) start = to + 1;
    else end = from - 1;
  });
  const { anchor, head, from, to } = selection.main;
  if (from >= start && to <= end) return transaction;
  const within = (position: number): number => Math.min(end, Math.max(start, position));
  return [transaction, { selection: EditorSelection.single(within(anchor), within(head)) }];
});

/**
 * Lets the browser scroll the cursor into view, because it honors the scroll padding for sticky headers and
 * CodeMirror doesn't.
 */
const uncoveredCursor = EditorView.scrollHandler.of((view, { head }) => {
  const { node } = view.domAtPos(head);
  const element = node instanceof Element ? node : node.parentElement;
  element?.closest('.cm-line')?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  return false;
});

export const cardView: Extension = [
  inView.field,
  settings.field,
  wrongLines.field,
  selectionInView,
  uncoveredCursor,
];
