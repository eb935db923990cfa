/**
 * An overlay that shows a challenge's check, its solution, or the screen for solving all challenges. It
 * covers the reader's command log without changing it.
 */
import type { ComponentChildren, ComponentProps, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Challenge } from '../../../../content/cells/small/challenges/texts.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { LogSheet } from '../../pictures/output/store-log.tsx';
import { Trays } from '../../pictures/output/trays.tsx';
import { changedLines } from '../../widgets/cell/source.ts';
import type { LogOrError } from '../../widgets/cluster/log-or-error.ts';
import type { Ending } from './ending.tsx';
import { readChallengeVerdict } from './messages.ts';
import type { ClusterActions } from './running-cluster.tsx';

export type ChallengeSheetState = {
  readonly challenge: Challenge;
  /** The component that's shown instead of the log once all challenges are solved. */
  readonly Ending?: typeof Ending | undefined;
} & (
  | { readonly kind: 'ending' }
  | { readonly kind: 'solution'; readonly bookText: string }
  /** `outcome` is undefined while the check is running. */
  | { readonly kind: 'check'; readonly text: string; readonly outcome?: LogOrError }
);

interface Props extends ComponentProps<typeof Ending> {
  readonly sheet: ChallengeSheetState;
  readonly onLine: ClusterActions['goToLine'];
  /** The card's classroom buttons. They're repeated here because, on a phone, the card is on another tab. */
  readonly classButtons: ComponentChildren;
  onCheck(challenge: Challenge): void;
  onClose(): void;
}

export function ChallengeSheet({
  sheet,
  cell,
  onLine,
  classButtons,
  onCheck,
  onClose,
  onDownload,
}: Props): VNode {
  const { challenge } = sheet;
  const outcome = sheet.kind === 'check' ? sheet.outcome : undefined;
  const verdict = outcome && readChallengeVerdict(outcome);
  const isStale = sheet.kind === 'check' && sheet.text !== cell.text.value;
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => scrollToProblem(scroller.current), [outcome]);
  let headline = sheet.kind === 'check' ? 'Checking…' : `Our solution changes ${challenge.solutionFile}.`;
  if (sheet.kind === 'ending') headline = 'You’ve solved all three challenges.';
  let footer =
    sheet.kind === 'check'
      ? 'The check types its own commands, on a new cluster.'
      : 'Your code stays as it is.';
  if (isStale) footer = 'This is from before your last edit. Check again.';
  if (verdict) headline = verdict.isSolved ? verdict.words : 'Not solved yet.';
  if (outcome?.error?.failure) headline = 'Couldn’t run the check.';
  return (
    <>
      <header>
        <div aria-live="polite" aria-atomic="true">
          <h2 data-solved={isStale ? undefined : verdict?.isSolved}>
            <TextWithCode of={headline} />
          </h2>
          {verdict?.isSolved === false && (
            <p>
              <TextWithCode of={verdict.words} />
            </p>
          )}
          {(verdict?.isSolved || sheet.kind === 'solution') && (
            <p>
              <TextWithCode of={challenge.kubernetes} /> See{' '}
              <a href={`../../${challenge.step.path}`}>step&nbsp;{challenge.step.number}</a>.
            </p>
          )}
        </div>
      </header>
      {verdict && classButtons && <div class="class-buttons">{classButtons}</div>}
      <div class="store-log" data-old={(isStale && !sheet.Ending) || undefined}>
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
        {outcome?.error?.failure && (
          <button type="button" class="plain-button" onClick={() => onCheck(challenge)}>
            Try again
          </button>
        )}
        {!sheet.Ending && footer}
      </footer>
    </>
  );
}

/** Scrolls to the write that failed the check, or else to the last command. */
function scrollToProblem(log: HTMLElement | null): void {
  if (!log) return;
  const row = log.querySelector('[data-wrong]')?.getBoundingClientRect();
  log.scrollBy(0, row ? row.top - log.getBoundingClientRect().top - log.clientHeight / 2 : log.scrollHeight);
}

/**
 * Shows the book's solution, and marks the changed lines. The build puts the highlighted code in a
 * `<template>`.
 */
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
