/** Draws a program's result: a summary sentence, an exercise's checks and picture, and the output. */

import type { VNode } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { chooseFeedback } from '../../../explain/change/run-feedback.ts';
import { isRule, splitFiles } from '../../../runtime/card-text.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { useAnnouncement, useRepairAnnouncement } from '../../base/dom/announce.ts';
import { narrow } from '../../base/dom/narrow.ts';
import { SideSwitch } from '../../base/dom/side-switch.tsx';
import { useDelayedFlag } from '../../base/dom/use-delayed-flag.ts';
import { useLazyModule } from '../../base/loading/use-lazy-module.ts';
import { Output } from '../../pictures/output/output.tsx';
import { SpokenPlace } from '../../pictures/output/spoken-place.tsx';
import type { CardResultData } from '../../state/run/card-result.ts';
import { outcomeOf } from '../../state/run/outcome.ts';
import { isCurrent } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';
import { cursorIn } from './cursor.ts';
import { describeStaleRun } from './describe-stale-run.ts';
import { editedResult } from './explain.ts';
import type { CardAction } from './notices.tsx';
import { OfferButton } from './offer-button.tsx';
import { fileNameOf, firstFileOf } from './source.ts';

export { announceChange } from './announce-change.ts';
export { TypeProblem } from './type-problem.tsx';

const loadPicture = async () => (await import('./result-picture.tsx')).loadResultPicture();
const loadLog = () => import('../../pictures/output/store-log-figure.tsx');

export interface ResultProps {
  readonly cell: Cell;
  /** A hint to show with the program's output, with a button that acts on it. */
  readonly hint?: VNode | undefined;
  /** Whether advice is left out unless there's an error, because it could give a repair away. */
  readonly hidesAdvice?: boolean;
  /** When the result stays in view. It never does after the reader has pressed Run. */
  readonly dock?: 'always' | 'while typing';
  /** Returns a copy of another card's code that's out of date, so that this result is too. */
  readonly findOutdatedCopy?: (() => OutdatedCopy | undefined) | undefined;
}

export interface OutdatedCopy {
  /** Words such as "an older copy of your webhook". */
  readonly description: string;
  /** Undefined if the reader's own code is in the way of an update. */
  readonly update: CardAction | undefined;
}

export function ResultView(props: ResultProps & { readonly result: CardResultData }): VNode {
  const { cell, result, dock } = props;
  const { state, store } = cell;
  const liveRun = store.runOf(state);
  const isLive = result.run === liveRun?.id;
  const element = useRef<HTMLElement>(null);
  const { task, verdict } = result;
  const feedback = chooseFeedback(result);
  const choice = verdict === 'pending' ? undefined : verdict?.choice;
  const isCompared = feedback.isCompared || store.side.value === 'without';
  const originalRun = isLive && isCompared ? store.without.value : undefined;
  const showsOriginal = originalRun !== undefined && store.side.value === 'without';
  // A step's picture has the switch, unless a call or the map covers it.
  const hasFrame = cell.kind.isPictured && !cell.playback.showsCall.value && !store.isMapOpen.value;
  const hasSwitch = originalRun !== undefined && !hasFrame;
  const outputs = showsOriginal ? originalRun.outputs : result.outputs;
  const sentence = showsOriginal ? feedback.without : feedback.sentence;
  const isOld = !isCurrent(result, cell.text.value) || state.didNotStart.value;
  const outdated = isOld ? undefined : props.findOutdatedCopy?.();
  const looksOld = isOld || !!outdated || cell.runs.running.value !== undefined;
  const isLasting = useDelayedFlag(looksOld);
  const { followsPress, wasUsedByReader } = cell.runs;
  const ending = followsPress && isLive && cell.playback.ending.value;
  const isFinal = !isOld && !cell.runs.running.value && !feedback.isPending;
  // While the reader types, only announce a step's verdict, and only if it has changed.
  const isNews = followsPress || (wasUsedByReader && !!(task?.isDone || task?.message || verdict));
  useAnnouncement(
    isFinal && isNews && ending !== 'playing' && (() => readAloud(element.current)),
    followsPress ? result.run : undefined,
  );
  const { checks = [] } = result;
  const picture = useLazyModule('the picture', loadPicture, cell.source.subject !== undefined);
  const hasLog = !!cell.kind.isCompact;
  const log = useLazyModule('the picture', loadLog, hasLog);
  const hasError = outputs.some(({ kind }) => kind === 'error');
  useRepairAnnouncement(
    outcomeOf(result).kind === 'failed' || !!result.problems?.length,
    isFinal && cell.status.value?.tone !== 'failed',
  );
  const advice = !showsOriginal && (
    <>
      {props.hint}
      {feedback.advice && (hasError || !props.hidesAdvice) && (
        <p class="advice">
          <TextWithCode of={feedback.advice} />
        </p>
      )}
    </>
  );

  const isHeldBack =
    store.side.value === 'yours' && result.run && !isCurrent(liveRun?.cell, result.code) && !hasLog;
  const note =
    isHeldBack && (outcomeOf(result).kind === 'failed' || result.hasBrokenYaml)
      ? describeStaleRun(store, cell.source)
      : result.note;
  const edited = editedResult.value;
  const lines = !showsOriginal && result.lines?.some(({ change }) => change) ? result.lines : undefined;
  // Shorten the output while typing, and for plugins and hooks, whose code is never folded, so that both fit
  // on one screen.
  const isBrief = !result.wasAskedFor || Object.keys(splitFiles(result.code).others).some(isRule);
  const docks = !result.wasAskedFor && (dock === 'always' || (dock && !!cell.editors.current.value));

  useEffect(
    () => (docks && element.current ? edited?.dockResult(element.current) : undefined),
    [docks, edited],
  );
  useEffect(() => {
    if (result.wasAskedFor && element.current) bringIntoView(element.current, cell);
  }, [result.run]);
  // Scroll again when the comparison, picture or checks arrive and enlarge the result, unless the reader has
  // scrolled away.
  useEffect(() => {
    const isGrown =
      (originalRun && feedback.isCompared) || (result.wasAskedFor && (picture || checks.length > 0));
    if (isGrown && element.current && isOnScreen(element.current)) bringIntoView(element.current, cell);
  }, [originalRun, picture, checks.length > 0]);

  const output = useMemo(
    () =>
      lines && edited ? (
        <edited.MarkedOutput lines={lines} isBrief={isBrief} />
      ) : (
        <Output
          // Remount once the log renderer has loaded. Until then, the log is shown as plain text.
          key={log ? 'drawn' : 'text'}
          outputs={outputs}
          isWhole={hasLog}
          drawCustomView={log?.drawStoreLog}
          onLine={(line, column, file = cell.source.key) => void cell.editors.open(line, column, file)}
          namesFiles={cell.tabs.namesFiles}
          onRerun={(timeoutMs) => cell.runs.repeat(timeoutMs)}
        />
      ),
    [outputs, lines, log],
  );

  return (
    <section
      ref={element}
      class={`result ${looksOld ? 'old' : ''}`}
      data-lasting={isLasting || undefined}
      aria-label={`Output of ${fileNameOf(firstFileOf(cell.source))}`}
    >
      <p class="stale offer" aria-live="polite" aria-atomic="true">
        {outdated && <span>This result is from {outdated.description}.</span>}
        {outdated?.update && <OfferButton {...outdated.update} />}
        {isOld &&
          !cell.runs.isBusy.value &&
          (cell.state.didNotStart.value
            ? 'From an earlier run.'
            : 'From before your last change. Run it again.')}
        {!isOld &&
          !outdated &&
          result.run === undefined &&
          `From your last visit.${hasLog || cell.runs.running.value || isCurrent(liveRun?.cell, result.code) ? '' : ' Run it again to see it in the picture.'}`}
      </p>
      <p class="sentence" data-done={(task?.isDone && !showsOriginal) || undefined}>
        {sentence.map((part) => (typeof part === 'string' ? part : <mark key={part.mark}>{part.mark}</mark>))}
      </p>
      {!showsOriginal && edited && choice && <edited.PodTable {...choice} />}
      {!showsOriginal && feedback.notes.length > 0 && <p class="notes">{feedback.notes.join(' ')}</p>}
      {ending && ending !== 'playing' && (
        <span class="ending" hidden>
          {ending}
        </span>
      )}
      {!showsOriginal && checks.length > 0 && (
        <ul class="checks" data-part="checks" aria-label="Checks">
          {checks.map(({ passed, isUntried, words }) => (
            <li key={words} class={passed ? 'passed' : isUntried ? 'untried' : 'failed'}>
              <b>{passed ? '✓' : isUntried ? '–' : '✗'} </b>
              {words}
            </li>
          ))}
        </ul>
      )}
      {hasSwitch && (
        <SideSwitch
          showsEdited={!showsOriginal}
          choose={(isEdited) => (store.side.value = isEdited ? 'yours' : 'without')}
        />
      )}
      {!showsOriginal &&
        !task?.isDone &&
        result.problems?.map(({ file, line, column, message }) => (
          <p key={`${file} ${line} ${message}`} class="type-problem" role="alert">
            <SpokenPlace file={file} line={line} />
            <button type="button" onClick={() => void cell.editors.open(line, column, file)}>
              {file}, line {line}
            </button>{' '}
            {message}
          </p>
        ))}
      <div class="output" data-part="output">
        {!hasError && advice}
        {lines || outputs.length > 0 ? output : <p class="caption">This program has no output.</p>}
        {hasError && advice}
        {note && !showsOriginal && <p class="caption">{note}</p>}
      </div>
      {picture && <picture.View cell={cell} />}
    </section>
  );
}

/** Returns the result's sentence and its notes, and the picture's last caption, which only screen readers get here. */
const readAloud = (result: HTMLElement | null): string =>
  [...(result?.querySelectorAll(':scope > :is(.sentence, .notes, .ending)') ?? [])]
    .map(({ textContent }) => textContent)
    .join(' ');

const runButtonOf = (result: HTMLElement): Element | null | undefined =>
  result.closest('one-pod-cell')?.querySelector('.go');

function isOnScreen(result: HTMLElement): boolean {
  const tops = [result, runButtonOf(result)].map((part) => part?.getBoundingClientRect().top ?? -1);
  return tops.some((top) => top >= 0 && top < innerHeight);
}

/**
 * Scrolls the result into view. If the result is too tall, its error comes first. Without an error, the
 * result's first lines, the editor's cursor and the card's task stay in view.
 */
function bringIntoView(result: HTMLElement, cell: Cell): void {
  const start = result.querySelector('.sentence');
  const card = result.closest('one-pod-cell');
  const failedCall = card?.querySelector('.call-result[data-failed]');
  const error = failedCall ?? result.querySelector('.error[role="alert"]');
  for (const part of [
    result,
    narrow.matches ? undefined : card?.querySelector('.tasks'),
    findCursorNear(result),
    runButtonOf(result),
    start,
    editedResult.peek()?.findSuggestedLine(cell),
    error,
  ])
    part?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
}

/** The height in px that the page's header, the terminal's bar and the first lines of a result need. */
const RESERVED_HEIGHT = 200;

/** Finds the editor's cursor, if it fits on one screen with the start of the result. */
function findCursorNear(result: HTMLElement): Element | undefined {
  const card = result.closest('one-pod-cell');
  const cursor = card && cursorIn(card);
  if (!cursor) return undefined;
  const distance = result.getBoundingClientRect().top - cursor.getBoundingClientRect().top;
  return Math.abs(distance) < innerHeight - RESERVED_HEIGHT ? cursor : undefined;
}
