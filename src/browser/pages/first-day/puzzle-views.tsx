/** What a puzzle's page says about the reader's run: above the story, in the card's result, and after the last win. */
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { Progress } from '../../../explain/first-day/progress.ts';
import { type Puzzle, puzzles } from '../../../explain/first-day/puzzles.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { useAnnouncement } from '../../base/dom/announce.ts';
import { undo } from '../../widgets/cell/reset.ts';
import type { PuzzleState } from './puzzle-state.ts';

interface Props {
  readonly state: PuzzleState;
}

const stationAt = ({ passed }: Progress): string => (puzzles[passed] as Puzzle).station;

/** Says why a run doesn't solve the puzzle at `index`. Returns undefined if that puzzle's own fault is the reason. */
export function describeSetback(progress: Progress, index: number): string | undefined {
  if (progress.passed > index) return undefined;
  if (progress.mistake) return 'There’s a mistake in your files, apart from the puzzle.';
  if (progress.nearMiss) return `Not quite. ${progress.nearMiss}`;
  if (progress.passed === index) return undefined;
  return `intranet is stuck before this puzzle, at “${stationAt(progress)}.”`;
}

function RepairButton({ state }: Props): VNode {
  const isBusy = state.isRepairing.value;
  return (
    <button type="button" class="plain-button" aria-disabled={isBusy} onClick={() => void state.catchUp()}>
      {isBusy ? 'Applying the repairs…' : 'Apply the book’s earlier repairs'}
    </button>
  );
}

/** Says how the reader's files differ from the story below. It keeps its place, so that the code doesn't move. */
export function ArrivalNote({ state }: Props): VNode | undefined {
  const { cell, index } = state;
  const [arrival, progress] = [state.arrival.value, state.progress.value];
  if (!arrival) return undefined;
  if (arrival === 'early' || arrival === 'solved before')
    return (
      <p class="puzzle-note" data-tone="good">
        {arrival === 'early'
          ? 'Your files already had a repair for this fault. Without it, the day would have gone like this.'
          : 'You’ve solved this puzzle. The story is from before your repair.'}{' '}
        To try it {arrival === 'early' ? 'anyway' : 'again'}, press Reset.
      </p>
    );
  const isBehind = state.isRepairing.value || !progress || progress.passed < index;
  const canUndo = arrival === 'caught up' && cell.draft.undoable === 'restored';
  return (
    <div class="puzzle-note" data-tone={isBehind ? undefined : 'good'}>
      <p>
        {isBehind
          ? 'This story begins once the earlier faults are repaired, and your files still have at least one.'
          : 'The earlier faults are repaired, and your other edits are still there.'}
      </p>
      {isBehind && progress && <RepairButton state={state} />}
      {!isBehind && canUndo && (
        <button type="button" class="plain-button" onClick={() => void undo(cell)}>
          Undo
        </button>
      )}
    </div>
  );
}

/** The verdict above kubectl's output. `explanation` is the HTML of the page's two sentences about the win. */
export function Verdict({ state, explanation }: Props & { readonly explanation: string }): VNode {
  const { cell, index } = state;
  const progress = state.progress.value;
  const element = useRef<HTMLDivElement>(null);
  const setback = progress && describeSetback(progress, index);
  const { followsPress, running, result, wasUsedByReader } = cell.runs;
  // While the reader types, a half-written file isn't worth an interruption.
  const isNews = progress && wasUsedByReader && !running.value && (followsPress || !progress.mistake);
  useAnnouncement(
    !!isNews && (() => `${element.current?.innerText} kubectl says: ${progress.symptom}`),
    followsPress ? result.value?.run : undefined,
  );
  const isBehind = progress && progress.passed < index && !progress.mistake && !progress.nearMiss;
  return (
    <div ref={element} class="verdict">
      {progress && progress.passed > index && (
        <div class="puzzle-note" data-tone="good">
          <div dangerouslySetInnerHTML={{ __html: explanation }} />
          {progress.passed > index + 1 && <p>Your files already get past the next fault, too.</p>}
        </div>
      )}
      {progress && progress.passed > index && !progress.welcome && <p>But intranet isn’t up yet:</p>}
      {setback && (
        <div class="puzzle-note">
          <p>
            <TextWithCode of={setback} />
          </p>
          {isBehind && !state.arrival.value && <RepairButton state={state} />}
        </div>
      )}
    </div>
  );
}

/** Draws the page that intranet served. Only its text is shown, because the reader's files decide what it is. */
export function WelcomePage({ state }: Props): VNode | undefined {
  const welcome = state.progress.value?.welcome;
  if (!welcome) return undefined;
  const { body } = new DOMParser().parseFromString(
    welcome.body.replace(/<style.*?<\/style>/gs, ''),
    'text/html',
  );
  const heading = body.querySelector('h1');
  heading?.remove();
  return (
    <figure class="served-page" aria-label="The page that intranet serves">
      <figcaption>{welcome.address}</figcaption>
      <b>{heading?.textContent}</b>
      <p>{(body.querySelector('p') ?? body).textContent}</p>
    </figure>
  );
}
