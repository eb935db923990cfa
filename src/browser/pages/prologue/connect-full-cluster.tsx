/** Runs a copy of the reader's two files for the prologue, and draws the result. It never writes a draft. */
import { batch, computed, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { choosePodToShow } from '../../../explain/bring/describe-outcome.ts';
import { buildFullClusterProgram, runOnFullCluster } from '../../../explain/bring/full-cluster.ts';
import { BOOK_RUN_TIMEOUT_MS, type Program } from '../../../runtime/protocol.ts';
import { announce } from '../../base/dom/announce.ts';
import { hasStoragePerPage } from '../../base/dom/storage-per-page.ts';
import { replayEarlyPresses } from '../../pictures/close-ups/early-presses.ts';
import { trackPictureFocus } from '../../pictures/close-ups/picture-focus.ts';
import { createPlayback } from '../../pictures/close-ups/playback.ts';
import { renderOverStaticHtml } from '../../pictures/close-ups/take-over.ts';
import type { ClusterSource } from '../../state/run/page-store.ts';
import { RunStore } from '../../state/run/run-store.ts';
import { Runtimes } from '../../state/run/runtimes.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import {
  BOOK_FILES,
  bringableFilesIn,
  createChaptersDraft,
} from '../../widgets/cell/bring/chapters-draft.ts';
import {
  closeUp,
  FullClusterView,
  type PrologueData,
  type Result,
  readShownPods,
  type ShownPod,
} from './full-cluster-view.tsx';

/**
 * Makes the first screen interactive, and resolves once it shows its result. Returns the source of the
 * terminal's cluster, which is the one in the picture.
 */
export async function connectFullCluster(
  element: HTMLElement,
  hasSavedChapters: boolean,
): Promise<ClusterSource> {
  const data: PrologueData = JSON.parse(element.dataset['prologue'] ?? '');
  const bookResult: Result = {
    pods: data.book,
    used: [],
    broken: [],
    ...(hasStoragePerPage() && { status: 'isolated' }),
  };
  const result = signal<Result>(hasSavedChapters ? { ...bookResult, status: 'running' } : bookResult);
  const shown = signal(0);
  const playback = createPlayback(
    closeUp,
    computed(() => (result.value.pods[shown.value] as ShownPod).scene),
  );
  playback.scene.subscribe(() => playback.show(undefined, 'cut'));
  const hasFocus = trackPictureFocus(element.querySelector('figure') as HTMLElement);
  const summary = element.querySelector('.full-cluster-summary') as HTMLElement;
  const readSummary = (): string =>
    [...summary.querySelectorAll('p, li > span')].map(({ textContent }) => textContent).join(' ');

  const draft = createChaptersDraft();
  // The page's own store belongs to the card and the terminal.
  const runs = new RunStore(new Runtimes(storeOf(element).runtimes.load));
  /** The program behind the picture. Undefined stands for the book's. */
  let program: Program | undefined;
  const runFiles = async (isApproved: boolean): Promise<Result> => {
    const files = bringableFilesIn(draft.text.peek());
    program = undefined;
    if (JSON.stringify(files) === JSON.stringify(BOOK_FILES)) return bookResult;
    if (draft.origin.peek().waitsForRun && !isApproved) return { ...bookResult, status: 'waiting' };
    result.value = { ...result.peek(), status: 'running' };
    const ran = await runOnFullCluster(files, BOOK_FILES, (each) =>
      runs.start({ program: each, trigger: 'control', title: '' }),
    );
    runs.end();
    program = ran.program;
    return {
      used: ran.used,
      broken: ran.broken,
      pods: ran.run ? readShownPods(ran.run, ran.used) : data.book,
    };
  };
  let updated = Promise.resolve();
  const update = (isApproved = false): void => {
    // Updates take turns, because a new run would stop the one before it.
    updated = updated.then(async () => {
      const next = await runFiles(isApproved).catch((error): Result => {
        console.warn(error);
        return { ...bookResult, status: 'failed' };
      });
      batch(() => {
        result.value = next;
        shown.value = choosePodToShow(next.pods, data.book);
      });
      // Only announce a press on Run, because a screen reader reads the page aloud while it loads. Wait until
      // Preact has drawn the result.
      if (isApproved) setTimeout(() => announce(readSummary()));
    });
  };

  const Live = (): VNode => (
    <FullClusterView
      {...data}
      root={element.dataset['rootUrl'] ?? ''}
      result={result.value}
      shown={shown.value}
      clock={playback.clock}
      hasFocus={hasFocus.value}
      choosePod={(index) => (shown.value = index)}
      run={() => {
        summary.focus({ preventScroll: true });
        update(true);
      }}
    />
  );
  renderOverStaticHtml(<Live />, element);
  replayEarlyPresses(playback.clock);
  if (hasSavedChapters) {
    await draft.open(await pageWork());
    // The draft also changes in other tabs, and while this page waits in the back/forward cache.
    computed(() => JSON.stringify(bringableFilesIn(draft.text.value))).subscribe(() => update());
    await updated;
  }
  return {
    firstRun: () => ({
      program: (program ??= buildFullClusterProgram(BOOK_FILES, BOOK_FILES)),
      trigger: 'page',
      title: 'the cluster in the picture',
      isClusterTitle: true,
      timeoutMs: BOOK_RUN_TIMEOUT_MS,
    }),
    isOutdated: (run) => run.trigger === 'page' && run.program !== program,
  };
}
