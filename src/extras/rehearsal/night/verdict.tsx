/** Says whether intranet survives, or else why the selected event goes badly. The hint waits until the reader asks. */
import type { VNode } from 'preact';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { announce, useAnnouncement } from '../../../browser/base/dom/announce.ts';
import { noteUsedSolution } from '../../../browser/state/saved-work/used-solutions.ts';
import type { Cell } from '../../../browser/widgets/cell/cell.ts';
import { NIGHT } from '../../../explain/night.ts';
import { stepPaths } from '../../../explain/why/steps.ts';
import { FindingLines } from '../page/finding-lines.tsx';
import type { Failure } from './failures.ts';
import type { NightProps } from './outcomes.tsx';

const UNAVOIDABLE: Failure = {
  title: 'No manifest does better than this.',
  text: 'When a node dies, some requests fail for almost a minute, until Kubernetes notices.',
  step: 28,
};

const WIN: Failure = {
  ...UNAVOIDABLE,
  title: 'intranet survives the night!',
  text: `In the morning, Priya finds the new version running, and nobody has called her. There’s only one thing that no manifest prevents. ${UNAVOIDABLE.text}`,
};

/** Leaves out the backticks that mark code, which a screen reader would read aloud. */
const toSpoken = (text = ''): string => text.replaceAll('`', '');

export function NightVerdict({ cell, night, event, root }: NightProps & { readonly root: string }): VNode {
  const { failures = [], problem, isWon } = night.value ?? {};
  const own = failures.find((each) => each.event === event.value);
  // A dead node gets its check mark although requests fail, so that needs a reason, too.
  const isUnavoidable = !own && failures.length > 0 && event.value === 'node-loss';
  const failure = isUnavoidable ? undefined : (own ?? failures[0]);
  const shown = isWon ? WIN : isUnavoidable ? UNAVOIDABLE : failure;
  const isCurrent = !!cell.state.current.value;
  useAnnouncement(
    isCurrent && cell.runs.wasUsedByReader && (() => toSpoken(problem?.message ?? shown?.title)),
  );
  return (
    <section
      class="verdict"
      aria-label="The verdict"
      data-won={isWon}
      data-outdated={!isCurrent || undefined}
    >
      {problem && (
        <div class="problem">
          <TextWithCode of={problem.message} />
          {problem.quote && <pre>{problem.quote}</pre>}
        </div>
      )}
      {shown && (
        <p>
          <b>
            <TextWithCode of={shown.title} />
          </b>{' '}
          <TextWithCode of={shown.text} />{' '}
          <a href={root + stepPaths[shown.step]}>Step {shown.step} explains</a>
        </p>
      )}
      {failure && (failure.hint || failure.fix) && <Hint key={failure.title} cell={cell} {...failure} />}
    </section>
  );
}

function Hint({ cell, hint = '', fix }: Failure & { readonly cell: Cell }): VNode {
  const apply = ({ currentTarget }: MouseEvent): void => {
    (currentTarget as Element).closest('.card')?.querySelector<HTMLElement>('.run')?.focus();
    noteUsedSolution(NIGHT.key);
    cell.replace('solution', fix?.manifest ?? '');
  };
  return (
    // Orca's arrow keys don't leave the hint's button, so they can't reach its text.
    <details onToggle={({ currentTarget }) => currentTarget.open && announce(toSpoken(fix?.title ?? hint))}>
      <summary>Hint</summary>
      {fix ? (
        <div class="offer">
          <FindingLines lines={[]} fix={fix} />
          <p>
            <TextWithCode of={fix.cost} />
          </p>
          {/* The fix is a whole manifest, so it would overwrite what the reader has typed since. */}
          <button type="button" disabled={!cell.state.current.value} onClick={apply}>
            Try this fix
          </button>
        </div>
      ) : (
        <p>
          <TextWithCode of={hint} />
        </p>
      )}
    </details>
  );
}
