/** Renders the explanation of why one Pod is pending, with the changes that would help. */
import type { VNode } from 'preact';
import type { AnswerNote, NodeReasonRow, PodAnswer } from '../../../explain/why/answer.ts';
import { NODES_SHOWN, nodeLines } from '../../../explain/why/answer-text.ts';
import { stepPaths, stepRange, stepTopics } from '../../../explain/why/steps.ts';
import { count } from '../../../explain/words.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { Command } from './command.tsx';

/** The most node icons in a row. If a row has more nodes than this, each icon stands for several. */
const BOXES_MAX = 15;

interface AnswerViewProps {
  readonly answer: PodAnswer;
  /** The address of the book's title page. */
  readonly book: string;
}

export function AnswerView({ answer, book }: AnswerViewProps): VNode {
  const { headline, step, rows = [], notes = [], timings = [], doubts = [] } = answer;
  const nodesPerBox = Math.max(1, ...rows.map((row) => row.count / BOXES_MAX));
  return (
    <>
      <h3>
        <TextWithCode of={headline} />
      </h3>
      {rows.length > 0 && (
        <ul class="rows" role="list">
          {rows.map((row) => (
            <NodeRow key={row.text} row={row} nodesPerBox={nodesPerBox} />
          ))}
        </ul>
      )}
      {notes.map((note, index) => (
        <NoteView key={index} {...note} />
      ))}
      <Suggestions {...answer} />
      {timings.length > 0 && (
        <>
          <h4>How long each step took</h4>
          <ul class="timings" role="list">
            {timings.map(({ from, to, text, duration }) => (
              <li key={text}>
                <span>
                  <a href={book + stepPaths[from]} target="_blank" rel="noopener">
                    {stepRange(from, to)}
                  </a>{' '}
                  {text}
                </span>{' '}
                <span>{duration}</span>
              </li>
            ))}
          </ul>
        </>
      )}
      {doubts.length > 0 && <h4>What’s still uncertain</h4>}
      {doubts.map((note, index) => (
        <NoteView key={index} {...note} />
      ))}
      <p class="step">
        <a href={book + stepPaths[step]} target="_blank" rel="noopener">
          Step {step} explains <TextWithCode of={stepTopics[step]} />.
        </a>
      </p>
    </>
  );
}

function NodeRow({ row, nodesPerBox }: { readonly row: NodeReasonRow; readonly nodesPerBox: number }): VNode {
  const lines = (most: number): VNode => <TextWithCode of={nodeLines(row, most).join('\n')} />;
  return (
    <li>
      <span class="boxes" aria-hidden="true">
        {Array.from({ length: Math.ceil(row.count / nodesPerBox) }, (_, index) => (
          <i key={index} />
        ))}
      </span>
      <div>
        <p>
          <b>{count(row.count, 'node')}</b> <TextWithCode of={row.text} />.{row.also && ' '}
          {row.also && (
            <span class="also">
              <TextWithCode of={row.also} />
            </span>
          )}
        </p>
        {row.nodes.length > NODES_SHOWN + 1 ? (
          <details class="nodes">
            <summary>{lines(NODES_SHOWN)}</summary>
            <p tabIndex={0}>{lines(Number.POSITIVE_INFINITY)}</p>
          </details>
        ) : (
          <p class="nodes">{lines(NODES_SHOWN)}</p>
        )}
      </div>
    </li>
  );
}

const NoteView = ({ text, quote, command }: AnswerNote): VNode => (
  <>
    <p>
      <TextWithCode of={text} />
    </p>
    {quote && <blockquote>{quote}</blockquote>}
    {command && <Command command={command} />}
  </>
);

function Suggestions({ suggestions = [], whereToEdit = '' }: PodAnswer): VNode | null {
  if (suggestions.length === 0) return null;
  return (
    <>
      <h4>What would help</h4>
      <ul class="changes" role="list">
        {suggestions.map(({ text, outcome, caveat }) => (
          <li key={text}>
            <span>
              <TextWithCode of={text} />
              {caveat && ' '}
              {caveat && (
                <small>
                  <TextWithCode of={caveat} />
                </small>
              )}
            </span>{' '}
            <span class="outcome">
              → <TextWithCode of={outcome} />
            </span>
          </li>
        ))}
      </ul>
      <p class="label">
        {suggestions.length > 1
          ? 'You only need one of these. We tried each change in a simulated scheduler, and the arrow shows where your Pod would run. The smallest change comes first.'
          : 'This was tested with this page’s scheduler.'}{' '}
        <TextWithCode of={whereToEdit} />
      </p>
    </>
  );
}
