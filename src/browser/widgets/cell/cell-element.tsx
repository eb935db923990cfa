/**
 * `<one-pod-cell>`: a program in the page. The build writes its code and output (components/Cell.astro). This element
 * creates its `Cell`, and replaces the still card with a live one.
 */

import { computed, effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { joinFiles, yamlFilesOf } from '../../../runtime/card-text.ts';
import { whileReading } from '../../base/dom/first-interaction.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { reveal } from '../../base/dom/reveal.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import { BesideCard, Card, loadResultView } from './card.tsx';
import { Cell } from './cell.ts';
import { type Colors, colorsIn } from './code-lines.tsx';
import { runCell, warmCell } from './run-cell.ts';
import { type CellSource, fileNameOf, hasSuggestedChange, isStepProgram, suggestedText } from './source.ts';

export class CellElement extends HTMLElement {
  /** Set when the element is connected, or earlier by `cellOf`. */
  declare cell: Cell;
  #isStarted = false;

  connectedCallback(): void {
    const code = programIn(this);
    if (code && !this.#isStarted) this.start(cellOf(this), colorsIn(code.parentElement as Element));
  }

  start(cell: Cell, colors: Colors): void {
    const { source } = cell;
    this.cell = cell;
    this.#isStarted = true;
    if (isStepProgram(source)) cell.store.cardFiles.value = yamlFilesOf(cell.program.files);
    const card = this.querySelector('.card') as HTMLElement;
    card.replaceChildren();
    render(cell.extensions.get('view')?.(colors) ?? this.#view(colors), card);
    const beside = this.querySelector('.beside > .live');
    if (beside) render(<BesideCard cell={cell} />, beside);

    this.#onPress('change', () => makeSuggestedChange(cell));
    computed(() => hasSuggestedChange(source, cell.text.value)).subscribe((isDone) =>
      this.#hideSuggestion(isDone, card),
    );
    this.#onPress('solution', () => cell.write(source.solution ?? '', 'solution'));
    this.addEventListener('keydown', (event) => {
      const { key, shiftKey, ctrlKey, metaKey, defaultPrevented } = event;
      if (key !== 'Enter' || !(shiftKey || ctrlKey || metaKey) || defaultPrevented) return;
      event.preventDefault();
      void cell.run();
    });
    effect(() => {
      const bookOutput = this.querySelector('.book-output');
      if (cell.runs.result.value) bookOutput?.remove();
      bookOutput?.classList.toggle('outdated', cell.text.value !== source.original);
    });
    this.querySelector('.solution')?.addEventListener('toggle', () => noteUsedSolution(source.key));
    if (source.check) checkAfterCommands(cell);

    const { texts, solved } = readMarker();
    if (source.key in solved) cell.runs.markSolved();
    // Under More, the reader wouldn't find their own work.
    if (texts.includes(source.key)) reveal(this);
    const restoring = texts.includes(source.key) && whileOpening(restore(cell));
    void Promise.allSettled([restoring, whileReading()]).then(() =>
      Promise.allSettled([warmCell(cell), loadResultView()]),
    );
  }

  #view(colors: Colors): VNode {
    const reference = this.querySelector<HTMLAnchorElement>('.change a[href*="reference/"]')?.href;
    return (
      <Card
        cell={this.cell}
        colors={colors}
        reference={reference}
        hasResult={!this.querySelector('.beside')}
      />
    );
  }

  /** The code stays where it is on the screen, because the reader may be typing in it. */
  #hideSuggestion(isHidden: boolean, card: HTMLElement): void {
    // A step's card always shows a task, so only the button goes.
    const suggestion = this.querySelector<HTMLElement>(
      isStepProgram(this.cell.source) ? '.change button' : '.change',
    );
    if (!suggestion || suggestion.hidden === isHidden) return;
    if (suggestion.matches(':focus-within'))
      card.querySelector<HTMLElement>('.run')?.focus({ preventScroll: true });
    // Measuring forces a layout, which a move of a control shouldn't wait for.
    const before = this.matches(':focus-within, :hover') && card.getBoundingClientRect();
    suggestion.hidden = isHidden;
    if (before) scrollBy(0, card.getBoundingClientRect().top - before.top);
  }

  #onPress(action: string, press: () => unknown): void {
    const button = this.querySelector<HTMLButtonElement>(`button[data-action="${action}"]`);
    button?.addEventListener('click', press);
    button?.removeAttribute('disabled');
  }
}

/** The cell of a card that the build has written. A page can get it before it defines the element, to give it a `view`. */
export function cellOf(element: CellElement): Cell {
  element.cell ??= createCell(element, sourceIn(element));
  return element.cell;
}

export function createCell(element: Element, source: CellSource): Cell {
  const step = Number(element.closest<HTMLElement>('[data-step]')?.dataset['step'] ?? 0);
  return new Cell(source, storeOf(element), runCell, { step });
}

const filesIn = (element: Element): HTMLElement[] => [
  ...element.querySelectorAll<HTMLElement>('.card [data-name]'),
];

function programIn(element: HTMLElement): HTMLElement | undefined {
  const files = filesIn(element);
  const name = fileNameOf(element.dataset['file'] ?? '');
  return files.find(({ dataset }) => dataset['name'] === name) ?? files[0];
}

/** The texts are in the HTML already, so `data-source` leaves them out. */
function sourceIn(element: HTMLElement): CellSource {
  const code = programIn(element);
  const textOf = (file?: Element): string => file?.querySelector('code')?.textContent ?? '';
  const rest = filesIn(element).filter((file) => file !== code);
  const others = Object.fromEntries(rest.map((file) => [file.dataset['name'], textOf(file)]));
  const answer = element.querySelector('.solution code')?.textContent;
  return {
    ...JSON.parse(element.dataset['source'] ?? ''),
    original: joinFiles({ first: textOf(code), others }),
    solution: answer && joinFiles({ first: answer, others }),
  };
}

/** It starts from the book's text, so the reader's own can be brought back. */
async function makeSuggestedChange(cell: Cell): Promise<void> {
  const { source, text } = cell;
  await cell.change(suggestedText(source), text.peek() === source.original ? 'typed' : 'solution');
  await cell.run();
}

/** Shows the reader's text and its last result from an earlier visit. */
async function restore(cell: Cell): Promise<void> {
  const last = await (await cell.keep())?.lastRun(cell.source.key);
  if (last && !cell.runs.result.peek()) cell.runs.showResult({ code: last.code, outputs: last.outputs });
}

/** A command can solve an exercise, or undo that. */
function checkAfterCommands(cell: Cell): void {
  cell.store.answer.subscribe(async (answer) => {
    const run = cell.store.run.peek();
    if (answer && run?.cell?.key === cell.source.key)
      await (await import('./explain.ts')).checkExercise(cell, run);
  });
}

/** The page's programs, in order. */
export const cellsIn = (page: ParentNode): CellElement[] => [
  ...page.querySelectorAll<CellElement>('one-pod-cell'),
];
