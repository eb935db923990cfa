/**
 * Shows each error message below its line instead of in a tooltip, so that touch and keyboard users see it
 * too.
 */
import { type Extension, StateField, type Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { EditorProblem } from './editor.ts';

class ProblemWidget extends WidgetType {
  readonly #message: string;

  constructor(message: string) {
    super();
    this.#message = message;
  }

  override eq(other: ProblemWidget): boolean {
    return other.#message === this.#message;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.className = 'problem';
    element.textContent = this.#message;
    return element;
  }
}

/**
 * Creates the extension. `getProblems` returns a transaction's new list of problems, or undefined to keep the
 * old one.
 */
export const problemsBelowLines = (
  getProblems: (transaction: Transaction) => readonly EditorProblem[] | undefined,
): Extension =>
  StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(shown, transaction) {
      const list = getProblems(transaction);
      return list ? decorate(list, transaction) : shown.map(transaction.changes);
    },
    provide: (field) => EditorView.decorations.from(field),
  });

function decorate(list: readonly EditorProblem[], { newDoc }: Transaction): DecorationSet {
  const ranges = list
    .filter(({ line }) => line >= 1 && line <= newDoc.lines)
    .flatMap(({ line, message }) => {
      const { from, to } = newDoc.line(line);
      const under = Decoration.widget({ widget: new ProblemWidget(message), block: true, side: 1 });
      return [Decoration.line({ class: 'wrong' }).range(from), under.range(to)];
    });
  return Decoration.set(ranges, true);
}
