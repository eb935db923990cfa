/** The table of requests, and an open row. They're HTML, so that long messages wrap and many rows scroll. */
import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Result } from '../../../../../explain/questions/admission.ts';
import { counted } from '../../../../base/words/count-words.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { PickContext } from '../../kit/openable.tsx';
import type { MarkedLine } from './marked-lines.ts';
import type { Detail, Row, RowAnswer, Table } from './rows.ts';

export const toneOfResult: Readonly<Record<Result, Tone>> = {
  denied: 'bad',
  failed: 'bad',
  ignored: 'reader',
  warned: 'reader',
  audited: 'server',
  changed: 'reader',
  allowed: 'good',
  'not matched': 'quiet',
};

const NOTES_IN_VIEW = 2;

/** The answers appear row by row on the way to stop 1, and those for the dependents on the way to stop 2. */
export function RequestTable({
  table: { rows, notes },
  time,
}: {
  table: Table;
  time: number;
}): ComponentChildren {
  const pick = useContext(PickContext);
  const paragraphs = notes.map((note) => <Note key={note} text={note} />);
  return (
    <div class="close-up-panel requests">
      {paragraphs.slice(0, NOTES_IN_VIEW)}
      {notes.length > NOTES_IN_VIEW && (
        <details>
          <summary>{counted(notes.length - NOTES_IN_VIEW, 'more note')}</summary>
          {paragraphs.slice(NOTES_IN_VIEW)}
        </details>
      )}
      {rows.map((row, index) => (
        <button
          key={row.title}
          type="button"
          class="request"
          data-opens={row.title}
          data-waits={time <= index / rows.length || undefined}
          tabIndex={index === 0 ? 0 : -1}
          disabled={!pick}
          onClick={() => pick?.(row.title)}
          onKeyDown={moveFocus}
        >
          <Cells row={row} />
          {row.dependent && (
            <span class="dependent" data-waits={time <= 1 || undefined}>
              <Cells row={row.dependent} />
            </span>
          )}
        </button>
      ))}
    </div>
  );
}

function moveFocus(event: KeyboardEvent): void {
  const { nextElementSibling, previousElementSibling } = event.currentTarget as HTMLElement;
  const next = { ArrowDown: nextElementSibling, ArrowUp: previousElementSibling }[event.key];
  if (!(next instanceof HTMLButtonElement)) return;
  next.focus();
  event.preventDefault();
  event.stopPropagation();
}

const Cells = ({ row: { title, answers, isAccepted } }: { row: Row }): ComponentChildren => (
  <>
    <b class="request-title" translate={false}>
      {title}{' '}
    </b>
    <span class="request-answers">
      {answers.map((answer, index) => (
        <AnswerWords key={index} {...answer} />
      ))}
    </span>
    <Ending isAccepted={isAccepted} />
  </>
);

const Ending = ({ isAccepted }: Pick<Row, 'isAccepted'>): ComponentChildren => (
  <span class="request-end" data-tone={isAccepted ? 'good' : 'bad'}>
    {isAccepted ? 'accepted' : 'rejected'}
  </span>
);

const AnswerWords = ({ result, by, words }: RowAnswer): ComponentChildren => (
  <span class="request-answer">
    <b data-tone={toneOfResult[result]}>{result === 'ignored' ? 'failed (ignored)' : result}</b>{' '}
    <i>
      {result === 'failed' || result === 'ignored' ? 'in' : 'by'} {by}
      {words && ':'}
    </i>{' '}
    {words}
  </span>
);

const Note = ({ text }: { text: string }): ComponentChildren => (
  <p class="request-note" data-tone="reader">
    {text.split('`').map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part))}
  </p>
);

export const OpenRow = ({ details }: { details: readonly Detail[] }): ComponentChildren => (
  <div class="close-up-panel requests">
    {details.map(({ title, isAccepted, answers, advice, lines }) => (
      <div key={title} class="request-detail">
        {details.length > 1 && (
          <p>
            <b>{title}</b> <Ending isAccepted={isAccepted} />
          </p>
        )}
        {answers.map((answer, index) => (
          <div key={index}>
            <AnswerWords {...answer} />
            {answer.expression && <Quoted label={expressionLabel(answer)} text={answer.expression} />}
            {answer.otherReads.length > 0 && (
              <Quoted label="Outside the object, it read:" text={answer.otherReads.join('\n')} />
            )}
          </div>
        ))}
        {advice.map((text) => (
          <Note key={text} text={text} />
        ))}
        <ObjectLines lines={lines} />
      </div>
    ))}
  </div>
);

function expressionLabel({ result }: RowAnswer): string {
  if (result === 'not matched') return 'This match condition was false:';
  return result === 'failed' || result === 'ignored'
    ? 'This expression had an error:'
    : 'This expression was false:';
}

const Quoted = ({ label, text }: { label: string; text: string }): ComponentChildren => (
  <>
    <p class="request-label">{label}</p>
    <div class="request-code" translate={false}>
      {text}
    </div>
  </>
);

const markWords = { read: 'read', missing: 'read, not set', added: 'added', removed: 'removed' };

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
                <b>{markWords[mark]}</b>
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
