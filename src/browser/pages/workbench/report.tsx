/** What's under a workbench's editor: Problems, Result and Console. All three stay in view. The build draws it too. */
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { count } from '../../../explain/words.ts';
import type { Output as ProgramOutput } from '../../../runtime/protocol.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { Output } from '../../pictures/output/output.tsx';
import { consoleOf } from './console.ts';
import { busyDayIn, outcomesOf } from './words.ts';

interface Props {
  readonly scene: Scene;
  readonly outputs: readonly ProgramOutput[];
  /** Undefined if there are none. */
  readonly problems?: ComponentChildren;
  readonly calls?: ComponentChildren;
  /** Says why the code in the editor has no result. */
  readonly noResult?: string | undefined;
  /** What the build's run has in place of `problems`. */
  readonly advice?: string | undefined;
  /** The scene is from an earlier run. */
  readonly isOld?: boolean;
  /** Undefined if the program has no place for a first figure. */
  readonly onAddFigure?: (() => void) | undefined;
}

export function Report(props: Props): VNode {
  const { scene, outputs, problems, calls, noResult, advice, isOld, onAddFigure } = props;
  const { day } = noResult ? {} : busyDayIn(scene);
  const lines = noResult ? [] : outcomesOf(scene);
  const isMeasured = day?.repeats !== false && (day?.outcome === 'changed' || day?.outcome === 'chance');
  const hasOffer = isMeasured && onAddFigure;
  const last = noResult ?? (lines.length === 0 && 'None');
  return (
    <>
      <Part name="Problems">
        {problems ??
          (advice ? (
            <div class="problems">
              <Advice words={advice} />
            </div>
          ) : (
            <p class="none">None</p>
          ))}
      </Part>
      <Part name="Result" isOld={isOld}>
        {lines.map((line) => (
          <p key={line}>{withCode(line)}</p>
        ))}
        {hasOffer && (
          <p class="offer none">
            Want the table to measure more?{' '}
            <button type="button" onClick={onAddFigure}>
              Add your own row
            </button>
          </p>
        )}
        {last && <p class="none">{last}</p>}
      </Part>
      <Part name="Console">
        <Console outputs={outputs} />
        {calls ||
          (consoleOf(outputs).lines.length === 0 && (
            <p class="none">
              What you print with <code>console.log</code> appears here.
            </p>
          ))}
      </Part>
    </>
  );
}

/** Code is in backquotes. */
const withCode = (words: string): ComponentChildren =>
  words.split('`').map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part));

export const Advice = ({ words }: { readonly words: string }): VNode => (
  <p class="advice">{withCode(words)}</p>
);

interface PartProps {
  readonly name: string;
  readonly isOld?: boolean | undefined;
  readonly children: ComponentChildren;
}

const Part = ({ name, isOld, children }: PartProps): VNode => (
  <section aria-label={name} data-part={name.toLowerCase()} data-old={isOld || undefined}>
    <h2>{name}</h2>
    <div class="output" tabIndex={0}>
      {children}
    </div>
  </section>
);

const FIRST_LINES = 3;

function Console({ outputs }: Pick<Props, 'outputs'>): VNode | null {
  const [showsAll, setShowsAll] = useState(false);
  const { printed, lines, omitted } = consoleOf(outputs);
  if (lines.length === 0) return null;
  const more = lines.length + omitted - FIRST_LINES;
  return (
    <div class="console">
      {more > 0 && (
        <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Show less' : count(more, 'more line')}
        </button>
      )}
      {showsAll || more <= 0 ? (
        <Output outputs={printed} isWhole />
      ) : (
        <pre class="first-lines" translate={false}>
          {lines.slice(0, FIRST_LINES).join('\n')}
        </pre>
      )}
    </div>
  );
}
