/**
 * Draws an expanded row of the admission table: each webhook's or policy's answer, the fields that it read or
 * changed, and the values that the simulation assumed.
 */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Note, Source, toneOfResult } from './answer.tsx';
import type { MarkedLine } from './marked-lines.ts';
import { formatResult } from './outcome-messages.ts';
import type { RequestDetail, RowAnswer } from './rows.ts';

/** Scrolls the details into view, and then their row, so that the row stays visible if both don't fit. */
function bringIntoView(details: HTMLElement | null): void {
  details?.scrollIntoView({ block: 'nearest' });
  details?.previousElementSibling?.scrollIntoView({ block: 'nearest' });
}

export const OpenRow = ({ details }: { details: readonly RequestDetail[] }): ComponentChildren => (
  <div ref={bringIntoView} class="request-details">
    {details.map(({ title, ending, answers, advice, assumed, lines }) => (
      <div key={title} class="request-detail">
        <p>
          <b translate={false}>{title}</b>
          {ending && `: ${ending} by the API server`}
        </p>
        {answers.map((answer, index) => (
          <AnswerLine key={index} {...answer} />
        ))}
        <ObjectLines lines={lines} />
        {answers.map((answer, index) => (
          <div key={index}>
            {answer.otherReads.length > 0 && (
              <Quoted label="Outside the object, it read:" text={answer.otherReads.join('\n')} />
            )}
            {answer.expression && <Quoted label={expressionLabel(answer)} text={answer.expression} />}
          </div>
        ))}
        {advice.map((text) => (
          <Note key={text} text={text} />
        ))}
        {assumed && <Note tone="quiet" text={assumed} />}
      </div>
    ))}
  </div>
);

const AnswerLine = (answer: RowAnswer): ComponentChildren => (
  <p class="request-answer">
    <b data-tone={toneOfResult[answer.result]}>{formatResult(answer.result)}</b> <Source {...answer} />
    {answer.by && answer.words && ':'} {answer.words}
  </p>
);

function expressionLabel({ result, by }: RowAnswer): string {
  if (result === 'not matched') return `This match condition of ${by} was false:`;
  return `This expression of ${by} ${result === 'failed' || result === 'ignored' ? 'had an error' : 'was false'}:`;
}

const Quoted = ({ label, text }: { label: string; text: string }): ComponentChildren => (
  <>
    <p class="request-label">{label}</p>
    <div class="request-code" translate={false}>
      {text}
    </div>
  </>
);

const markLabels = { read: 'read', missing: 'read, not set', added: 'added', removed: 'removed' };

function ObjectLines({ lines }: { lines: readonly MarkedLine[] }): ComponentChildren {
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? lines : lines.filter(({ mark }) => mark);
  return (
    <>
      {shown.length > 0 && (
        <div class="request-code" translate={false}>
          {shown.map(({ text, mark = 'context' }, index) =>
            mark === 'context' ? (
              <div key={index}>{text}</div>
            ) : (
              <div key={index} data-tone={mark === 'removed' ? 'bad' : 'reader'}>
                <span>{text}</span>
                <b>{markLabels[mark]}</b>
              </div>
            ),
          )}
        </div>
      )}
      {lines.length > 0 && (
        <button type="button" class="tool" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? 'Show less' : 'Show the whole object'}
        </button>
      )}
    </>
  );
}
