/**
 * The projector view shows one program at a time in large type, with its picture or result, and is controlled
 * by keyboard. Its URL can be bookmarked, as in `3-handoff/score/#projector/steps/score.ts`. It only hides
 * the rest of the page, so everything keeps its state.
 */
import { reveal } from '../../browser/base/dom/reveal.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { type CellElement, cellsIn } from '../../browser/widgets/cell/cell-element.tsx';
import { fileNameOf, shownTabs } from '../../browser/widgets/cell/source.ts';
import { redirectToCell } from '../../browser/widgets/permalink/redirect-to-cell.ts';
import { postAcrossFrame } from './frame-messages.ts';
import { hideCutLines } from './hide-cut-lines.ts';
import {
  forwardClickerKey,
  forwardKeyToSlides,
  isInSlide,
  openLinkInNewTab,
  reportEscapeInEditor,
} from './in-slide.ts';
import oneFunctionStyles from './one-function.css?inline';
import styles from './projector.css?inline';
import { scrollToRule } from './scroll-to-rule.ts';
import { showSlideProgram, WHAT_IF_SUFFIX } from './slide-program.ts';

const prefix = '#projector';
const root = document.documentElement;

/**
 * Projects the program that `hash` names, or the first one. Navigates if that program is on another page. A
 * page without programs, such as a chapter's questions, is shown whole. Returns a function that closes the
 * view.
 */
export function openProjectorFromHash(hash: string): (() => void) | undefined {
  const isNamed = ({ cell }: CellElement): boolean =>
    hash.replace(WHAT_IF_SUFFIX, '') === `${prefix}/${cell.source.key}`;
  const cells = cellsIn(document);
  const named = cells.findIndex(isNamed);
  if (named < 0 && hash !== prefix) return void redirectToCell(hash.slice(prefix.length + 1));
  const first = Math.max(0, named);
  if (!isInSlide()) return openProjector(cells, first);
  const card = cells.slice(first, first + 1);
  for (const { cell } of card) void showSlideProgram(cell, hash);
  return openProjector(card, 0, { address: hash });
}

/**
 * Options for projecting a single card with temporary text: a participant's submission, or a slide's code.
 */
interface SingleCardOptions {
  readonly title?: string;
  readonly address: string;
  onLeave?(): void;
}

export function openProjector(
  cells: readonly CellElement[],
  first: number,
  singleCard?: SingleCardOptions,
): () => void {
  const disconnect = new AbortController();
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles + oneFunctionStyles);
  document.adoptedStyleSheets.push(sheet);
  const bar = document.createElement('p');
  bar.className = 'projector-bar';
  bar.setAttribute('aria-live', 'polite');
  bar.setAttribute('aria-atomic', 'true');
  document.body.append(bar);
  // The page's "What if …?" buttons are hidden, so the W key cycles through them, and then back to the card's
  // run.
  let whatIfs: HTMLElement[] = [];
  let whatIfsPressed = 0;
  let at = first;
  // The presenter shows the same slide in a dialog, which only the instructor sees.
  const facesRoom = isInSlide() && !frameElement?.closest('dialog');
  let stopScrolling: (() => void) | undefined;
  const last = Math.max(0, cells.length - 1);

  const show = (index: number): void => {
    if (index < 0 || index > last)
      return singleCard ? undefined : goToAdjacentPage(index < 0 ? 'prev' : 'next');
    at = index;
    whatIfsPressed = 0;
    const cell = cells[at];
    if (cell) reveal(cell);
    for (const shown of document.querySelectorAll('[data-projected]'))
      shown.removeAttribute('data-projected');
    const task = cell?.closest('.exercise')?.previousElementSibling;
    const picture = cell?.closest('.lesson')?.querySelector('one-pod-close-up');
    const log = cell?.closest('.lesson')?.querySelector('#log');
    whatIfs =
      picture && !singleCard
        ? [...document.querySelectorAll<HTMLElement>('.what-if .ask button:last-of-type')]
        : [];
    const others = document.querySelectorAll(
      '.findings, .running-cluster, .cluster-download, .night > .outcomes, one-pod-column, one-pod-terminal',
    );
    for (const element of [cell ?? document.querySelector('main'), task, picture, log, bar, ...others])
      if (element) markWithParents(element);
    const title =
      document
        .querySelector(':is([data-step], [data-chapter], .without-map, .workbench) h1')
        ?.textContent?.trim() ?? document.title;
    const parts = [
      !singleCard && cell && `program ${at + 1} of ${cells.length}`,
      !singleCard && '→ next · ← previous',
      cell && 'Enter run · E edit',
      cell && filesOf(cell.cell).length > 1 && 'F next file',
      whatIfs.length > 0 && 'W what if',
      'T theme · Esc leave',
    ];
    const heading = Object.assign(document.createElement('b'), { textContent: singleCard?.title ?? title });
    bar.replaceChildren(heading, facesRoom ? '' : ` · ${parts.filter(Boolean).join(' · ')}`);
    history.replaceState(history.state, '', singleCard?.address ?? addressOf(cell));
    stopScrolling?.();
    // Wait for the next frame, by which time the card has rendered the newly opened file.
    stopScrolling = cell?.cell.tabs.open.subscribe(() => requestAnimationFrame(() => scrollToRule(cell)));
    scrollTo({ top: 0, behavior: 'instant' });
    runButton(cell)?.focus({ preventScroll: true });
    notifyPicture();
  };

  const end = (): void => {
    const cell = cells[at];
    if (disconnect.signal.aborted) return;
    disconnect.abort();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet);
    delete root.dataset['projector'];
    for (const shown of document.querySelectorAll('[data-projected]'))
      shown.removeAttribute('data-projected');
    bar.remove();
    stopScrolling?.();
    if (location.hash === (singleCard?.address ?? addressOf(cell)))
      history.replaceState(history.state, '', location.pathname + location.search);
    singleCard?.onLeave?.();
    cell?.scrollIntoView({ block: 'center', behavior: 'instant' });
    runButton(cell)?.focus({ preventScroll: true });
    notifyPicture();
  };

  const handleKey = (key: string): boolean => {
    if (isInSlide() && forwardKeyToSlides(key)) return true;
    const cell = cells[at]?.cell;
    const actions: Readonly<Record<string, () => void>> = {
      ArrowRight: () => show(at + 1),
      PageDown: () => show(at + 1),
      ArrowLeft: () => show(at - 1),
      PageUp: () => show(at - 1),
      Home: () => show(0),
      End: () => show(last),
      Enter: () => void cell?.run(),
      r: () => void cell?.run(),
      e: () => void cell?.editors.open(),
      f: () => cell && openNextFile(cell),
      w() {
        const whatIf = whatIfs[whatIfsPressed++ % (whatIfs.length + 1)];
        if (whatIf) whatIf.click();
        else notifyPicture();
      },
      t: () => document.querySelector<HTMLElement>('button.theme')?.click(),
      Escape: end,
    };
    // Running or editing switches the picture back from a what-if to the card's run.
    if (/^(?:enter|r|e)$/i.test(key)) notifyPicture();
    const action = actions[key.length === 1 ? key.toLowerCase() : key];
    action?.();
    return action !== undefined;
  };

  // Handle shortcuts, unless the key is meant for an editor, a field or a dialog, or another widget has handled it.
  addEventListener(
    'keydown',
    (event) => {
      const target = event.target as Element;
      const isTyped = target.closest(
        'dialog, input, select, textarea, [contenteditable], [data-part="editor"]',
      );
      const isPressed = event.key === 'Enter' && target.closest('button, a, summary');
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
      if (!isTyped && !isPressed && handleKey(event.key)) event.preventDefault();
    },
    { signal: disconnect.signal },
  );

  if (isInSlide()) {
    const options = { capture: true, signal: disconnect.signal };
    addEventListener('click', openLinkInNewTab, options);
    addEventListener('keydown', forwardClickerKey, options);
    addEventListener('keydown', reportEscapeInEditor, options);
    root.toggleAttribute('data-faces-room', facesRoom);
    document.querySelectorAll('#log').forEach(hideCutLines);
    postAcrossFrame(parent, { type: 'ready' });
  }

  root.dataset['projector'] = '';
  show(first);
  return end;
}

/** Makes the step's picture show the projected card's run, through a `projected` event on the window. */
const notifyPicture = (): void => void dispatchEvent(new Event('projected'));

const filesOf = ({ source, text }: Cell): string[] => shownTabs(source, text.peek());

function openNextFile(cell: Cell): void {
  const files = filesOf(cell);
  cell.tabs.pick(files[files.indexOf(fileNameOf(cell.tabs.file)) + 1]);
}

/** Marks an element and its parents. projector.css hides their other children. */
function markWithParents(element: Element): void {
  element.setAttribute('data-projected', 'whole');
  for (let parent = element.parentElement; parent && parent !== root; parent = parent.parentElement)
    if (!parent.hasAttribute('data-projected')) parent.setAttribute('data-projected', 'way');
}

/** Opens the previous or next page in the projector. */
function goToAdjacentPage(direction: 'next' | 'prev'): void {
  const linkIn = (part: string) => document.querySelector<HTMLAnchorElement>(`${part} a[rel="${direction}"]`);
  const link = linkIn('main') ?? linkIn(':is([data-fills-window], [data-column]) .bar');
  if (link) location.assign(link.href + prefix);
}

const addressOf = (cell: CellElement | undefined): string =>
  cell ? `${prefix}/${cell.cell.source.key}` : prefix;

const runButton = (cell: CellElement | undefined): HTMLElement | null | undefined =>
  cell?.querySelector('button[data-action="run"]');
