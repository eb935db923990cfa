/** The text beside the terminal: the story, the goal, the hints, and at the end the solution. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { topicTitles } from '../core/topics.ts';
import { type Game, GOAL_LOST_MESSAGE } from './game.ts';
import { Solution, type StepLinks } from './solution.tsx';

interface Props {
  readonly game: Game;
  readonly steps: StepLinks;
  /** The address of the list of mysteries. */
  readonly list: URL;
  readonly nextVariant: string;
  /** Whether to focus the heading, because this mystery has replaced another one on the page. */
  readonly takesFocus: boolean;
}

const origins = {
  book: undefined,
  instructor: 'This mystery is from your instructor.',
  link: 'This mystery came with the link, and isn’t part of the book. Its commands only run in the simulated cluster, after you press Start.',
};

export function GameView({ game, steps, list, nextVariant, takesFocus }: Props): ComponentChildren {
  const { variant, opened } = game;
  const state = game.state.value;
  const { ending } = state.attempt;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => void (takesFocus && heading.current?.focus()), []);
  return (
    <>
      <p class="label facts">
        <span class="difficulty" data-difficulty={variant.difficulty}>
          {variant.difficulty}
        </span>
        <span>CKA: {topicTitles[variant.topic]}</span>
        <span>Variant {variant.seed}</span>
      </p>
      <h1 tabIndex={-1} ref={heading}>
        <TextWithCode of={variant.title} />
      </h1>
      {origins[opened.origin] && <p class="origin">{origins[opened.origin]}</p>}
      <p class="story">
        <TextWithCode of={variant.story} />
      </p>
      <Goal game={game} />
      <p class="trouble" role="alert">
        {state.error}
      </p>
      <p class="buttons">
        <StartButtons game={game} />
        <a class="button" href={nextVariant}>
          Another variant
        </a>
        {ending && (
          <a class="button" href={`${list.href}#surprise-me`}>
            Another mystery
          </a>
        )}
      </p>
      {ending ? (
        <Solution
          store={game.store}
          isNew={state.hasJustEnded}
          variant={variant}
          isSolved={ending === 'solved'}
          isStarted={state.cluster === 'running'}
          steps={steps}
        />
      ) : (
        <Help game={game} list={list} />
      )}
    </>
  );
}

function Goal({ game: { variant, state } }: { readonly game: Game }): ComponentChildren {
  const { verdict, isChecking } = state.value;
  const reached = verdict?.goals.filter(({ met }) => met).length;
  const status = verdict?.solved ? '✓ Solved' : verdict && `${reached} of ${variant.goal.length} reached`;
  return (
    <section
      class="goal"
      aria-labelledby="goal"
      aria-busy={isChecking}
      data-solved={verdict?.solved || undefined}
    >
      <h2 id="goal">Goal</h2>
      <p aria-live="polite" aria-atomic="true">
        <span>{status}</span>
      </p>
      <ul role="list">
        {variant.goal.map(({ says }, index) => (
          <li key={index} data-met={verdict?.goals[index]?.met}>
            {verdict && !verdict.goals[index]?.isLost && (
              <span class="visually-hidden">{verdict.goals[index]?.met ? 'Reached: ' : 'Not yet: '}</span>
            )}
            <TextWithCode of={says} />
            {verdict?.goals[index]?.isLost && <strong> {GOAL_LOST_MESSAGE}</strong>}
          </li>
        ))}
      </ul>
    </section>
  );
}

/**
 * The Start, Continue and Start over buttons. The first is the same element in every state, so it keeps the
 * focus.
 */
function StartButtons({ game }: { readonly game: Game }): ComponentChildren {
  const { cluster, attempt, undone } = game.state.value;
  const hasCommands = (attempt.commands?.length ?? 0) > 0;
  const label = {
    none: hasCommands ? 'Continue' : 'Start',
    starting: 'Starting…',
    running: undone ? 'Undo start over' : 'Start over',
  }[cluster];
  const press = (): void => {
    if (cluster === 'none') void game.start();
    if (cluster === 'running') void (undone ? game.undoStartOver() : game.startOver());
  };
  return (
    <>
      <button type="button" class={cluster === 'running' ? 'button' : 'button main-button'} onClick={press}>
        {label}
      </button>
      {cluster === 'none' && hasCommands && (
        <button type="button" class="button" onClick={() => void game.startOver()}>
          Start over
        </button>
      )}
    </>
  );
}

function Help({ game, list }: Pick<Props, 'game' | 'list'>): ComponentChildren {
  const [isAsking, setAsking] = useState(false);
  const { hints } = game.variant;
  const { attempt, cluster } = game.state.value;
  if (cluster === 'none' && !attempt.commands) return null;
  const hasMore = attempt.hints < hints.length;
  return (
    <section class="help">
      <h2>Stuck?</h2>
      <p>
        You can use kubectl, and log in to a node with <code>ssh NODE</code>. Try{' '}
        <code class="unbroken">sleep 30</code> to let time pass, or look up{' '}
        <a href={`${list.href}#symptoms`}>what to run next</a>.
      </p>
      <ol aria-label="Hints" aria-live="polite">
        {hints.slice(0, attempt.hints).map((hint) => (
          <li key={hint}>
            <TextWithCode of={hint} />
          </li>
        ))}
      </ol>
      <p class="buttons">
        {hints.length > 0 && (
          <button
            type="button"
            class="button"
            aria-disabled={!hasMore}
            onClick={() => hasMore && game.showHint()}
          >
            {hasMore ? `Show hint ${attempt.hints + 1} of ${hints.length}` : 'No more hints'}
          </button>
        )}
        <button type="button" class="button" aria-expanded={isAsking} onClick={() => setAsking(!isAsking)}>
          Give up
        </button>
      </p>
      {isAsking && (
        <p class="origin">
          The list will say that you saw the solution. If you’re in a class, your instructor sees that, too.{' '}
          <button type="button" class="button" onClick={() => game.giveUp()}>
            Show the solution
          </button>
        </p>
      )}
    </section>
  );
}
