/** A challenge's check or its solution, or the ending. It lies over the reader's commands, which stay as they are. */
import type { ComponentChildren, ComponentProps, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Challenge } from '../../../../content/cells/small/challenges/texts.ts';
import { Words } from '../../base/code/words.tsx';
import { LogSheet } from '../../pictures/output/store-log.tsx';
import { Trays } from '../../pictures/output/trays.tsx';
import { changedLines } from '../../widgets/cell/source.ts';
import type { Ending } from './ending.tsx';
import type { LogOrError } from './run-aside.ts';
import type { ClusterActions } from './running-cluster.tsx';
import { challengeVerdict } from './words.ts';

export type Sheet = {
  readonly challenge: Challenge;
  /** It takes the place of the log. */
  readonly Ending?: typeof Ending | undefined;
} & (
  | { readonly kind: 'ending' }
  | { readonly kind: 'solution'; readonly bookText: string }
  /** It has no outcome while it runs. */
  | { readonly kind: 'check'; readonly text: string; readonly outcome?: LogOrError }
);

interface Props extends ComponentProps<typeof Ending> {
  readonly sheet: Sheet;
  readonly onLine: ClusterActions['goToLine'];
  /** On a phone, the card and its buttons are on another tab. */
  readonly classButtons: ComponentChildren;
  onClose(): void;
}

export function ChallengeSheet({ sheet, cell, onLine, classButtons, onClose, onDownload }: Props): VNode {
  const { challenge } = sheet;
  const outcome = sheet.kind === 'check' ? sheet.outcome : undefined;
  const verdict = outcome && challengeVerdict(outcome);
  const isOld = sheet.kind === 'check' && sheet.text !== cell.text.value;
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => showProblem(scroller.current), [outcome]);
  let headline = sheet.kind === 'check' ? 'Checking…' : `Our solution changes ${challenge.solutionFile}.`;
  if (sheet.kind === 'ending') headline = 'You’ve solved all three challenges.';
  let footer =
    sheet.kind === 'check'
      ? 'The check types its own commands, on a new cluster.'
      : 'Your code stays as it is.';
  if (isOld) footer = 'This is from before your last edit. Check again.';
  if (verdict) headline = verdict.isSolved ? verdict.words : 'Not solved yet.';
  return (
    <>
      <header>
        <div role="status">
          <h2 data-solved={isOld ? undefined : verdict?.isSolved}>
            <Words of={headline} />
          </h2>
          {verdict?.isSolved === false && (
            <p>
              <Words of={verdict.words} />
            </p>
          )}
          {(verdict?.isSolved || sheet.kind === 'solution') && (
            <p>
              <Words of={challenge.kubernetes} /> See{' '}
              <a href={`../../${challenge.step.path}`}>step&nbsp;{challenge.step.number}</a>.
            </p>
          )}
        </div>
      </header>
      {verdict && classButtons && <div class="class-buttons">{classButtons}</div>}
      <div class="store-log" data-old={(isOld && !sheet.Ending) || undefined}>
        {sheet.Ending && <sheet.Ending cell={cell} onDownload={onDownload} />}
        {sheet.kind === 'solution' && (
          <Solution key={challenge.id} id={challenge.id} bookText={sheet.bookText} />
        )}
        {outcome?.log && !sheet.Ending && (
          <>
            <Trays log={outcome.log} isBrief />
            <section ref={scroller} class="scroller" tabIndex={0} aria-label="The check’s log">
              <LogSheet log={outcome.log} onLine={onLine} />
            </section>
          </>
        )}
      </div>
      <footer>
        <button type="button" class="main-button" onClick={onClose}>
          Back to your commands
        </button>
        {!sheet.Ending && footer}
      </footer>
    </>
  );
}

/** Scrolls to the write that failed the check, or else to the last command. */
function showProblem(log: HTMLElement | null): void {
  if (!log) return;
  const row = log.querySelector('[data-wrong]')?.getBoundingClientRect();
  log.scrollBy(0, row ? row.top - log.getBoundingClientRect().top - log.clientHeight / 2 : log.scrollHeight);
}

/** The build has colored the solution, in a template. */
function Solution({ id, bookText }: { readonly id: string; readonly bookText: string }): VNode {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const template = document.querySelector<HTMLTemplateElement>(`template[data-solution="${id}"]`);
    box.current?.append(template?.content.cloneNode(true) ?? '');
    const lines = [...(box.current?.querySelectorAll('.line') ?? [])];
    const text = lines.map(({ textContent }) => textContent.trimEnd()).join('\n');
    for (const number of changedLines(bookText, text)) lines[number - 1]?.classList.add('added');
  }, []);
  return <section ref={box} class="scroller our-solution" tabIndex={0} aria-label="Our solution" />;
}
