/** The result at the bottom of a chapter's card: an error, a task's verdict, or that the code waits for Run. */
import type { RenderableProps, VNode } from 'preact';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { useRepairAnnouncement } from '../../base/dom/announce.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { cursorIn } from '../../widgets/cell/cursor.ts';
import { ClusterError } from '../../widgets/cluster/cluster-error.tsx';
import type { ShownLog } from '../../widgets/cluster/shown-log.ts';
import type { TaskVerdict } from './page-state.ts';

interface Props {
  readonly cell: Cell;
  readonly run: ShownLog;
  readonly verdict: TaskVerdict | undefined;
  /** A button that follows the verdict. */
  readonly offer: VNode | undefined;
}

export function ChapterResult({
  cell,
  run: { error, isOld },
  verdict,
  offer,
  children,
}: RenderableProps<Props>): VNode {
  useRepairAnnouncement(error !== undefined, !isOld);
  const actions = {
    goToLine: (line: number, column: number, file?: string) => void cell.editors.open(line, column, file),
    run: (timeoutMs?: number) => cell.runs.repeat(timeoutMs),
  };
  const start = (): void => {
    // The pressed button is about to disappear, so move the focus to Run.
    document.querySelector<HTMLElement>('.chapter-result ~ * .run')?.focus({ preventScroll: true });
    void cell.run();
  };
  return (
    <div class="chapter-result" ref={keepCursorInView}>
      {error && <ClusterError error={error} isOld={isOld} actions={actions} />}
      {cell.origin.value.waitsForRun && (
        <p class="not-yet">
          Code from a link, a handout or a file doesn’t run by itself.{' '}
          <button type="button" onClick={start}>
            Start the cluster
          </button>
        </p>
      )}
      {children}
      {verdict && (
        <p class={verdict.isDone ? 'outcome' : 'not-yet'} data-old={verdict.isOld || undefined}>
          <TextWithCode of={verdict.text} />
        </p>
      )}
      {offer}
    </div>
  );
}

/**
 * Scrolls the page whenever the editor's cursor is under the result, which sticks to the bottom of the window, or
 * under a task and the tabs, which stick to the top. Returns a cleanup function.
 */
function keepCursorInView(result: HTMLElement | null): (() => void) | undefined {
  const card = result?.closest<HTMLElement>('one-pod-cell');
  if (!result || !card) return undefined;
  const uncover = (): void => {
    const cursor = cursorIn(card)?.closest('.cursor, .cm-line')?.getBoundingClientRect();
    const { top, bottom } = result.getBoundingClientRect();
    const tabs = card.querySelector('.file-tabs:not(:focus-within)')?.getBoundingClientRect();
    if (!cursor) return;
    if (cursor.bottom > top && cursor.top < Math.max(bottom, innerHeight))
      scrollBy({ top: cursor.bottom - top + cursor.height / 2, behavior: 'instant' });
    else if (tabs && cursor.top < tabs.bottom)
      scrollBy({ top: cursor.top - tabs.bottom, behavior: 'instant' });
  };
  // Wait for the next frame, in which the editor draws its cursor.
  const uncoverSoon = (): number => requestAnimationFrame(uncover);
  const sizes = new ResizeObserver(uncoverSoon);
  sizes.observe(result);
  // The tabs stick to the task, and the result to the row with Run, so the style sheet needs those two heights.
  const heights = new ResizeObserver((entries) => {
    for (const { target } of entries)
      card.style.setProperty(
        target.matches('.go') ? '--go-block' : '--task-block',
        `${target.clientHeight}px`,
      );
  });
  // Wait until the row with Run has been drawn, too.
  requestAnimationFrame(() => {
    for (const part of card.querySelectorAll('.card-task, .card > .go')) heights.observe(part);
  });
  card.addEventListener('keyup', uncoverSoon);
  return () => {
    sizes.disconnect();
    heights.disconnect();
    card.removeEventListener('keyup', uncoverSoon);
  };
}
