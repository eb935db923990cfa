/**
 * The challenges panel of the "Your cluster" page. It shows one challenge at a time: the commands that
 * reproduce its problem, a check, hints and a solution.
 */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Challenge, challenges } from '../../../../content/cells/small/challenges/texts.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';

export interface ChallengeActions {
  startOver(lines: readonly string[]): void;
  check(challenge: Challenge): void;
  showSolution(challenge: Challenge): void;
  showEnding(challenge: Challenge): void;
  backToCommands(): void;
}

interface Props {
  readonly solved?: readonly Challenge[];
  /** The challenges whose last check failed. */
  readonly failing?: readonly Challenge[];
  /** Undefined when the panel is prerendered at build time. */
  readonly actions?: ChallengeActions;
  readonly canRun?: boolean;
  /**
   * Whether the reader has typed any commands. If so, the button that enters the challenge's commands says
   * "Start over": it deletes the reader's, which could hide the challenge's problem.
   */
  readonly hasCommands?: boolean;
}

export function Challenges({ solved = [], failing = [], actions, canRun, hasCommands }: Props): VNode {
  const [open, setOpen] = useState(
    (challenges.find((each) => !solved.includes(each)) ?? challenges[0]) as Challenge,
  );
  const [hintCounts, setHintCounts] = useState<Readonly<Record<string, number>>>({});
  const { id, commands, symptom, task, hints } = open;
  const hintCount = hintCounts[id] ?? 0;
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(
    () => void list.current?.lastElementChild?.scrollIntoView({ block: 'nearest' }),
    [hintCounts],
  );
  const pick = (challenge: Challenge): void => {
    setOpen(challenge);
    actions?.backToCommands();
  };
  const help = (): void =>
    hintCount < hints.length
      ? setHintCounts({ ...hintCounts, [id]: hintCount + 1 })
      : actions?.showSolution(open);
  return (
    <>
      <header>
        <h2>{open.title}</h2>
        <fieldset aria-label="Which challenge">
          <span aria-hidden="true">Challenge</span>
          {challenges.map((each, at) => (
            <button
              key={each.id}
              type="button"
              title={each.title}
              disabled={!actions}
              aria-pressed={each === open}
              aria-label={`${at + 1}: ${each.title}${solved.includes(each) ? ', solved' : ''}`}
              data-solved={solved.includes(each) || undefined}
              onClick={() => pick(each)}
            >
              {solved.includes(each) ? '✓' : at + 1}
            </button>
          ))}
        </fieldset>
      </header>
      <div class="task" tabIndex={0}>
        <div class="symptom">
          <pre translate={false}>{commands.join('\n')}</pre>
          <button type="button" disabled={!canRun} onClick={() => actions?.startOver(commands)}>
            {hasCommands ? 'Start over with these' : 'Type these'}
          </button>
        </div>
        <p>
          {solved.includes(open) && !failing.includes(open) ? (
            <>
              <b>Solved.</b> <s>{symptom}</s>
            </>
          ) : (
            <b>{symptom}</b>
          )}{' '}
          <TextWithCode of={task} />
          {solved.includes(open) &&
            failing.includes(open) &&
            ' You passed earlier, so your check mark stays.'}
        </p>
        <ol ref={list} aria-label="Hints" aria-live="polite">
          {hints.slice(0, hintCount).map((hint) => (
            <li key={hint}>
              <TextWithCode of={hint} />
            </li>
          ))}
        </ol>
      </div>
      <footer>
        <button type="button" class="plain-button" disabled={!canRun} onClick={() => actions?.check(open)}>
          Check my cluster
        </button>
        <button type="button" disabled={!actions} onClick={help}>
          {hintCount < hints.length ? `Hint ${hintCount + 1} of ${hints.length}` : 'Read our solution'}
        </button>
        {solved.includes(open) && hintCount < hints.length && (
          <button type="button" onClick={() => actions?.showSolution(open)}>
            Read our solution
          </button>
        )}
        {solved.length === challenges.length && (
          <button type="button" onClick={() => actions?.showEnding(open)}>
            What’s next?
          </button>
        )}
      </footer>
    </>
  );
}
