/**
 * The projector: one program at a time, with its picture or its result, in large type, driven by keys. Its address can be saved,
 * such as `3-handoff/score/#projector/steps/score.ts`. It only hides the rest of the page, so everything keeps its state.
 */
import { reveal } from '../../browser/base/dom/reveal.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { type CellElement, cellsIn } from '../../browser/widgets/cell/cell-element.tsx';
import { fileNameOf, shownTabs } from '../../browser/widgets/cell/source.ts';
import { leadToCell } from '../../browser/widgets/permalink/lead-to-cell.ts';
import { isInSlide, keepLinksOut, passToSlides, showBooksProgram } from './in-slide.ts';
import styles from './projector.css?inline';
import { scrollToRule } from './scroll-to-rule.ts';

const prefix = '#projector';
const root = document.documentElement;

/**
 * Shows the program that the address names, or the first one. If another page has that program, it goes there.
 * A page without programs, such as a chapter's opening, is shown whole. Returns a function that leaves the projector.
 */
export function project(hash: string): (() => void) | undefined {
  const isNamed = ({ cell }: CellElement): boolean => hash === `${prefix}/${cell.source.key}`;
  const cells = cellsIn(document).filter(
    (cell) => isNamed(cell) || !cell.closest('[data-unlisted]:not([open])'),
  );
  const named = cells.findIndex(isNamed);
  if (named < 0 && hash !== prefix) return void leadToCell(hash.slice(prefix.length + 1));
  const first = Math.max(0, named);
  if (!isInSlide()) return openProjector(cells, first);
  const card = cells.slice(first, first + 1);
  for (const { cell } of card) void showBooksProgram(cell);
  return openProjector(card, 0, { address: hash });
}

/** A card that's shown alone, with a text that isn't saved: a participant's code, or a slide's. */
interface Guest {
  readonly title?: string;
  readonly address: string;
  onLeave?(): void;
}

export function openProjector(cells: readonly CellElement[], first: number, guest?: Guest): () => void {
  const disconnect = new AbortController();
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  document.adoptedStyleSheets.push(sheet);
  const bar = document.createElement('p');
  bar.className = 'projector-bar';
  bar.setAttribute('role', 'status');
  document.body.append(bar);
  // The text is hidden, so a key presses its "What if …?" buttons, one after the other, and then goes back to the card.
  let whatIfs: HTMLElement[] = [];
  let whatIfsPressed = 0;
  let at = first;
  let stopScrolling: (() => void) | undefined;
  const last = Math.max(0, cells.length - 1);

  const show = (index: number): void => {
    if (index < 0 || index > last) return guest ? undefined : leadToPage(index < 0 ? 'prev' : 'next');
    at = index;
    whatIfsPressed = 0;
    const cell = cells[at];
    if (cell) reveal(cell);
    for (const shown of document.querySelectorAll('[data-projected]'))
      shown.removeAttribute('data-projected');
    const task = cell?.closest('.exercise')?.previousElementSibling;
    const picture = cell?.closest('.lesson')?.querySelector('one-pod-close-up');
    whatIfs = picture && !guest ? [...document.querySelectorAll<HTMLElement>('.what-if .ask button')] : [];
    const others = document.querySelectorAll(
      '.findings, .running-cluster, .cluster-download, one-pod-column, one-pod-terminal',
    );
    for (const whole of [cell ?? document.querySelector('main'), task, picture, bar, ...others])
      if (whole) markWithParents(whole);
    const title =
      document.querySelector(':is([data-step], .without-map, .workbench) h1')?.textContent?.trim() ??
      document.title;
    const parts = [
      !guest && cell && `program ${at + 1} of ${cells.length}`,
      !guest && '→ next · ← previous',
      cell && 'Enter run · E edit',
      cell && filesOf(cell.cell).length > 1 && 'F next file',
      whatIfs.length > 0 && 'W what if',
      'T theme · Esc leave',
    ];
    const heading = Object.assign(document.createElement('b'), { textContent: guest?.title ?? title });
    bar.replaceChildren(heading, ` · ${parts.filter(Boolean).join(' · ')}`);
    history.replaceState(history.state, '', guest?.address ?? addressOf(cell));
    stopScrolling?.();
    // The card draws another file before the next frame.
    stopScrolling = cell?.cell.tabs.open.subscribe(() => requestAnimationFrame(() => scrollToRule(cell)));
    scrollTo({ top: 0, behavior: 'instant' });
    runButton(cell)?.focus({ preventScroll: true });
    tellPicture();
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
    if (location.hash === (guest?.address ?? addressOf(cell)))
      history.replaceState(history.state, '', location.pathname + location.search);
    guest?.onLeave?.();
    cell?.scrollIntoView({ block: 'center', behavior: 'instant' });
    runButton(cell)?.focus({ preventScroll: true });
    tellPicture();
  };

  const act = (key: string): boolean => {
    if (isInSlide() && passToSlides(key)) return true;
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
        else tellPicture();
      },
      t: () => document.querySelector<HTMLElement>('button.theme')?.click(),
      Escape: end,
    };
    // The picture goes back to the card that's run or edited.
    if (/^(?:enter|r|e)$/i.test(key)) tellPicture();
    const action = actions[key.length === 1 ? key.toLowerCase() : key];
    action?.();
    return action !== undefined;
  };

  // Editors, fields and the map keep their own keys.
  addEventListener(
    'keydown',
    (event) => {
      const target = event.target as Element;
      const isTyped = target.closest('input, select, textarea, [contenteditable], [data-part="editor"]');
      const isPressed = event.key === 'Enter' && target.closest('button, a, summary');
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
      if (!isTyped && !isPressed && act(event.key)) event.preventDefault();
    },
    { signal: disconnect.signal },
  );

  if (isInSlide()) addEventListener('click', keepLinksOut, { capture: true, signal: disconnect.signal });

  root.dataset['projector'] = '';
  show(first);
  return end;
}

/** The picture then shows the run of the projected card (widgets/close-up/follow-text.ts). */
const tellPicture = (): void => void dispatchEvent(new Event('projected'));

const filesOf = ({ source, text }: Cell): string[] => shownTabs(source, text.peek());

function openNextFile(cell: Cell): void {
  const files = filesOf(cell);
  cell.tabs.pick(files[files.indexOf(fileNameOf(cell.tabs.file)) + 1]);
}

/** Marks an element and its parents. projector.css hides their other children. */
function markWithParents(whole: Element): void {
  whole.setAttribute('data-projected', 'whole');
  for (let parent = whole.parentElement; parent && parent !== root; parent = parent.parentElement)
    if (!parent.hasAttribute('data-projected')) parent.setAttribute('data-projected', 'way');
}

/** Opens the previous or next page in the projector. */
function leadToPage(direction: 'next' | 'prev'): void {
  const linkIn = (part: string) => document.querySelector<HTMLAnchorElement>(`${part} a[rel="${direction}"]`);
  const link = linkIn('main') ?? linkIn('[data-fills-window] .bar');
  if (link) location.assign(link.href + prefix);
}

const addressOf = (cell: CellElement | undefined): string =>
  cell ? `${prefix}/${cell.cell.source.key}` : prefix;

const runButton = (cell: CellElement | undefined): HTMLElement | null | undefined =>
  cell?.querySelector('button[data-action="run"]');
