/**
 * The solution of a finished mystery. For each cause, it has the explanation, a close-up, and how to find and
 * fix it.
 */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { CodeText } from '../../../browser/base/code/code-text.tsx';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import type { PageStore } from '../../../browser/state/run/page-store.ts';
import type { MysteryVariant, PickedCause } from '../core/variant.ts';
import { FailedStep } from './failed-step.tsx';

/** The book's steps by number. `path` is from the root of the book. */
export type StepLinks = Readonly<
  Record<
    number,
    { readonly name: string; readonly title: string; readonly path: string; readonly phase: number }
  >
>;

interface Props {
  readonly store: PageStore;
  readonly variant: MysteryVariant;
  readonly isSolved: boolean;
  readonly steps: StepLinks;
  /**
   * Whether the reader has started the cluster. Close-ups run the mystery's commands, so they wait for that.
   */
  readonly isStarted: boolean;
  /** Whether the mystery has just ended, in which case the page scrolls to the solution. */
  readonly isNew: boolean;
}

export function Solution({ store, variant, isSolved, steps, isStarted, isNew }: Props): ComponentChildren {
  const { causes } = variant;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    if (!isNew) return;
    heading.current?.scrollIntoView();
    // Don't take the focus from the terminal, where the reader may be typing.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section class="explained" aria-labelledby="solution">
      <h2 id="solution" tabIndex={-1} ref={heading}>
        {isSolved ? 'Solved. Here’s what happened' : 'Here’s what happened'}
      </h2>
      {causes.map((cause, index) => {
        const step = cause.step === undefined ? undefined : steps[cause.step];
        return (
          <div key={index} data-phase={step?.phase}>
            {causes.length > 1 && (
              <h3 class="fault">
                Fault {index + 1} of {causes.length}
              </h3>
            )}
            <p class="story">
              <TextWithCode of={cause.explanation} />
            </p>
            {step && (
              <h3>
                The book explains this in{' '}
                <a href={`../../../${step.path}`}>
                  step {cause.step}, {step.title}
                </a>
              </h3>
            )}
            {step && isStarted && (
              <FailedStep store={store} name={step.name} variant={variant} index={index} />
            )}
            <ShortestWay cause={cause} />
          </div>
        );
      })}
    </section>
  );
}

const ShortestWay = ({ cause: { find, fix } }: { readonly cause: PickedCause }): ComponentChildren => (
  <>
    {find.length > 0 && (
      <>
        <h3>The shortest way to find it</h3>
        <ol class="way">
          {find.map(({ run, shows }, index) => (
            <li key={index}>
              <code>
                <CodeText line={run} />
              </code>
              {shows && (
                <samp>
                  <span class="visually-hidden">Look for: </span>
                  {shows}
                </samp>
              )}
            </li>
          ))}
        </ol>
      </>
    )}
    {fix.length > 0 && (
      <>
        <h3>One way to fix it</h3>
        <pre>{fix.map((line) => line.trimEnd()).join('\n')}</pre>
      </>
    )}
  </>
);
