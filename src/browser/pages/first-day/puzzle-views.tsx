/** What a puzzle's page says about the reader's run, in the card's result. */
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { useAnnouncement } from '../../base/dom/announce.ts';
import { describeSetback, type PuzzleState } from './puzzle-state.ts';

interface Props {
  readonly state: PuzzleState;
}

/** Returns an element's text, without the marks that link to evidence. */
export const spokenTextOf = (element: Element | null): string =>
  element?.textContent.replaceAll('†', '') ?? '';

function RepairButton({ state }: Props): VNode {
  const isBusy = state.isRepairing.value;
  const press = ({ currentTarget }: { readonly currentTarget: Element }): void => {
    // This button is about to go, and Undo appears next to Run.
    currentTarget
      .closest('one-pod-cell')
      ?.querySelector<HTMLElement>('.go button')
      ?.focus({ preventScroll: true });
    void state.catchUp();
  };
  return (
    <button type="button" class="plain-button" aria-disabled={isBusy} onClick={isBusy ? undefined : press}>
      {isBusy ? 'Applying the repairs…' : 'Apply the book’s earlier repairs'}
    </button>
  );
}

/** The verdict above kubectl's output. `explanation` is the HTML of the page's two sentences about the win. */
export function PuzzleVerdict({
  state,
  explanation,
}: Props & { readonly explanation: string }): VNode | undefined {
  const { cell, index } = state;
  const [progress, arrival] = [state.progress.value, state.arrival.value];
  const element = useRef<HTMLDivElement>(null);
  const { followsPress, running, wasUsedByReader } = cell.runs;
  useAnnouncement(
    (wasUsedByReader || !!arrival || state.wasGivenRepair.value) &&
      !running.value &&
      (() => `${spokenTextOf(element.current)} ${progress?.mistake ?? ''}`),
    followsPress ? cell.state.result.value?.run : undefined,
  );
  if (!progress) return undefined;
  const { passed, mistake, nearMiss, symptom, welcome, isHalfway, fillsNode } = progress;
  const setback = describeSetback(progress, index);
  const offersRepairs = passed < index && (arrival === 'behind' || (!mistake && !nearMiss));
  return (
    <div
      ref={element}
      class="verdict"
      data-suffices={!mistake || undefined}
      data-tone={passed > index ? 'good' : setback && 'setback'}
    >
      <div>
        {passed > index && (
          <>
            <div dangerouslySetInnerHTML={{ __html: explanation }} />{' '}
            {fillsNode && state.puzzle.id === 'pending' && (
              <p>
                intranet reserves all of that node’s CPU, though, so no Pod that requests any can join it.{' '}
              </p>
            )}
            {passed > index + 1 && <p>Your files already get past the next fault, too. </p>}
            {state.wasGivenRepair.value && (
              <p>Your files already have this repair. To try this puzzle, press Reset. </p>
            )}
          </>
        )}
        {setback && (
          <p>
            <TextWithCode of={setback} />
            {offersRepairs && mistake && ' The book’s repairs may replace a broken file.'}
          </p>
        )}
        {!setback && !welcome && (
          <p>
            <b>{passed > index ? 'Now kubectl says:' : 'Not solved yet:'}</b>{' '}
            <code>{lastWordsOf(symptom)}</code>
            {passed === index && isHalfway && '. But the reason has changed, so look again.'}
          </p>
        )}
      </div>{' '}
      {offersRepairs && <RepairButton state={state} />}
    </div>
  );
}

/** Shortens one of kubectl's errors to its last part, such as "certificate signed by unknown authority". */
const lastWordsOf = (symptom: string): string => symptom.replace(/^.*: |;.*/gs, '');
