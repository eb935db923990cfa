/** The table of requests, and an open row. They're HTML, so that long messages wrap and many rows scroll. */
import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { Result } from '../../../../../explain/questions/rule-verdicts.ts';
import { series } from '../../../../../explain/words.ts';
import { counted } from '../../../../base/words/count-words.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { BUSY_DAY } from '../../close-up.ts';
import { PickContext } from '../../kit/openable.tsx';
import { busyWarnings, hasSeveralRequests, triedWords } from './coverage-words.ts';
import type { MarkedLine } from './marked-lines.ts';
import { countsOf, unlessWords, wordsOf } from './outcome-words.ts';
import type { Detail, Row, RowAnswer, Table } from './rows.ts';
import { SendControls } from './send-controls.tsx';

export const toneOfResult: Readonly<Record<Result, Tone>> = {
  denied: 'bad',
  failed: 'bad',
  ignored: 'reader',
  warned: 'reader',
  audited: 'server',
  depends: 'reader',
  changed: 'reader',
  'not tested': 'quiet',
  allowed: 'good',
  'not matched': 'quiet',
};

const NOTES_IN_VIEW = 3;
/** A closed row only has the start of a longer message, such as one with a diff. */
const MESSAGE_CHARS_MAX = 300;

interface Props {
  readonly table: Table;
  readonly time: number;
}

export function TablePanel({ table, time: played }: Props): ComponentChildren {
  // Opening a row makes a new scene, which mustn't hide the answers again.
  const time = table.open ? Number.POSITIVE_INFINITY : played;
  const pick = useContext(PickContext);
  const [wanted, setWanted] = useState<Result | undefined>(undefined);
  const { rows, outcome, coverage, notes, asides, filled, waiting, failure, rules, open, details } = table;
  const counts = countsOf(outcome);
  const group = outcome.groups.find(({ result }) => result === wanted);
  const filter = group?.result;
  return (
    <div class="close-up-panel requests">
      {failure && <Note text={failure.words} tone="bad" />}
      {rows.length > 1 && (
        <fieldset class="request-counts" aria-label="Show only" data-waits={time < 1 || undefined}>
          {counts.map(({ result, words }) => (
            <button
              key={result}
              type="button"
              data-tone={toneOfResult[result]}
              aria-pressed={result === filter}
              disabled={!pick}
              onClick={() => setWanted(result === filter ? undefined : result)}
            >
              {words}
            </button>
          ))}
        </fieldset>
      )}
      <SendControls rules={rules} />
      {coverage && hasSeveralRequests(coverage) && <p class="request-tried">{triedWords(coverage)}</p>}
      {filled.length > 0 && (
        <Note
          text={`We filled in ${series(filled, 'and', filled.length)}. With other values, your webhook may answer differently.`}
        />
      )}
      <Notes asides={asides} notes={[...(coverage ? busyWarnings(coverage) : []), ...waiting, ...notes]} />
      {rows.length > 0 && (
        <p class="request-heading">
          <span>
            {rows.length > 1 &&
              rows.some((row) => row.isCountedByPods) &&
              'The totals use the result of “Its Pods”.'}
          </span>
          <span>API server</span>
        </p>
      )}
      <Rows
        rows={rows.filter(({ title }) => group?.titles.includes(title) ?? true)}
        time={time}
        open={open}
        details={details}
      />
      {table.fileToCheck && <LastCheck file={table.fileToCheck} />}
    </div>
  );
}

const LastCheck = ({ file }: { file: string }): ComponentChildren => (
  <Note
    tone="quiet"
    text={`As a last check, run \`kubectl apply --dry-run=server -f ${file}\` on a test cluster that has your rule. It checks these objects, but not what controllers make from them.`}
  />
);

function Notes({ notes, asides }: Pick<Table, 'notes' | 'asides'>): ComponentChildren {
  const folded = [...notes.slice(NOTES_IN_VIEW), ...asides];
  return (
    <>
      {notes.slice(0, NOTES_IN_VIEW).map((note) => (
        <Note key={note} text={note} />
      ))}
      {folded.length > 0 && (
        <details>
          <summary>
            {notes.length > NOTES_IN_VIEW
              ? counted(folded.length, 'more note')
              : `${counted(folded.length, 'note')} on how we set this up`}
          </summary>
          {folded.map((note) => (
            <Note key={note} text={note} tone={notes.includes(note) ? 'reader' : 'quiet'} />
          ))}
        </details>
      )}
    </>
  );
}

/** The answers appear row by row on the way to stop 1, and those for the dependents on the way to stop 2. */
function Rows({
  rows,
  time,
  open,
  details,
}: Pick<Table, 'rows' | 'open' | 'details'> & { time: number }): ComponentChildren {
  const pick = useContext(PickContext);
  const close = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    (event.currentTarget as Element).querySelector('button')?.focus();
    pick?.(BUSY_DAY);
  };
  return rows.map((row, index) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the buttons in it
    <div key={row.title} class="request-row" onKeyDown={row.title === open ? close : undefined}>
      <button
        type="button"
        class="request"
        data-opens={row.title}
        data-waits={time <= index / rows.length || undefined}
        tabIndex={index === 0 ? 0 : -1}
        disabled={!pick}
        aria-expanded={row.title === open}
        onClick={() => pick?.(row.title === open ? BUSY_DAY : row.title)}
        onKeyDown={moveFocus}
      >
        <Cells row={row} />
        {row.dependents?.map((dependent) => (
          <span key={dependent.title} class="dependent" data-waits={time <= 1 || undefined}>
            <Cells row={dependent} />
          </span>
        ))}
      </button>
      {row.title === open && details && <OpenRow details={details} />}
    </div>
  ));
}

function moveFocus(event: KeyboardEvent): void {
  const { nextElementSibling, previousElementSibling } = (event.currentTarget as Element)
    .parentElement as Element;
  const next = { ArrowDown: nextElementSibling, ArrowUp: previousElementSibling }[event.key]?.firstChild;
  if (!(next instanceof HTMLButtonElement)) return;
  next.focus();
  event.preventDefault();
  event.stopPropagation();
}

const Cells = ({ row: { title, answers, ending } }: { row: Row }): ComponentChildren => (
  <>
    <b class="request-title" translate={false}>
      {title}{' '}
    </b>
    <span class="request-answers">
      {answers.map((answer, index) => (
        <AnswerWords key={index} {...answer} />
      ))}
    </span>
    <Ending ending={ending} />
  </>
);

const Ending = ({ ending }: Pick<Row, 'ending'>): ComponentChildren => (
  <span class="request-end" data-tone={ending === 'accepted' ? 'good' : 'bad'}>
    {ending}
  </span>
);

function sourceOf({ result, by, about }: RowAnswer): string {
  if (about) return `on ${about}, for ${by}`;
  if (result === 'not tested') return by && `because ${by} refused it first`;
  return `${result === 'failed' || result === 'ignored' ? 'in' : 'by'} ${by}`;
}

const AnswerWords = (answer: RowAnswer): ComponentChildren => (
  <span
    class="request-answer"
    data-result={answer.result}
    data-long={answer.words.length > MESSAGE_CHARS_MAX || undefined}
  >
    <b data-tone={toneOfResult[answer.result]}>
      {wordsOf(answer.result)}
      {answer.namespace && ` in ${answer.namespace}`}
    </b>{' '}
    <i>
      {sourceOf(answer)}
      {withCode(unlessWords(answer.unless))}
      {answer.by && answer.words && ':'}
    </i>{' '}
    {answer.words}
  </span>
);

const withCode = (text: string): ComponentChildren =>
  text.split('`').map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part));

const Note = ({ text, tone = 'reader' }: { text: string; tone?: Tone }): ComponentChildren => (
  <p class="request-note" data-tone={tone}>
    {withCode(text)}
  </p>
);

const bringIntoView = (details: HTMLElement | null): void =>
  details?.parentElement?.scrollIntoView({ block: 'nearest' });

const OpenRow = ({ details }: { details: readonly Detail[] }): ComponentChildren => (
  <div ref={bringIntoView} class="request-details">
    {details.map(({ title, ending, answers, advice, lines }) => (
      <div key={title} class="request-detail">
        {details.length > 1 && (
          <p>
            <b>{title}</b> <Ending ending={ending} />
          </p>
        )}
        {/* The row above already has a single answer. */}
        {(answers.length > 1 || details.length > 1) &&
          answers.map((answer, index) => <AnswerWords key={index} {...answer} />)}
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
      </div>
    ))}
  </div>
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
