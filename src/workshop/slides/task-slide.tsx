/** The slide for a task: what to do, where to find it, how to get help, and how many people are done. */

import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { type CatalogTask, CONTEST_TASK_ID, type TaskHint } from '../agenda/catalog.ts';
import { BILL_RULES } from '../participant/bill-text.ts';
import { isStageCard } from '../protocol/chapter-cards.ts';
import { audienceUrlOf, formatShortUrl } from './address.ts';
import { type CountKind, labelForCount } from './count-labels.ts';
import { SlideBar } from './question-slide.tsx';
import { Paragraphs, SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import { useSymptom } from './use-symptom.ts';

type Props = SlideProps & { readonly task: CatalogTask };

export function TaskSlide(props: Props): VNode {
  const { title, task, room, hintsShown, secondsLeft } = props;
  const hints = task.hints.slice(0, hintsShown);
  const symptom = useSymptom(task);
  const isContest = task.id === CONTEST_TASK_ID;
  return (
    <SlideFrame of={props} look="task" status={<TimeLeft seconds={secondsLeft} />}>
      <Paragraphs class="slide-topic" text={title} />
      <Assignment text={task.text} />
      {symptom && hints.length === 0 && <pre translate={false}>{symptom}</pre>}
      {isContest && hints.length === 0 && <p>{BILL_RULES}</p>}
      {hints.length > 0 && <Hints hints={hints} hasClassServer={room !== undefined} />}
      <div class="slide-directions">
        <p>
          <TaskDirections {...props} />
        </p>
        <p>
          <b>Stuck?</b>{' '}
          {room && (task.cell || task.mystery) ? (
            <>
              Press <b>Ask for help</b>.
            </>
          ) : (
            'Raise your hand.'
          )}
        </p>
        {room && task.cell && !isStageCard(task.cell) && (
          <p>
            <b>{isContest ? 'Ready?' : 'Want to share?'}</b> Press{' '}
            <b>{isContest ? 'Enter the contest' : 'Offer my answer'}</b>.
          </p>
        )}
        {task.next && (
          <p>
            <b>Time to spare?</b> <TextWithCode of={task.next} />
          </p>
        )}
      </div>
      {room && isContest && <SlideProgress count={room.plugins} of={room.joined} kind="sent" />}
      {room && task.key && <SlideProgress count={room.done} of={room.joined} kind="done" />}
    </SlideFrame>
  );
}

/** The longest task text that's shown as a headline, in characters. */
const HEADLINE_MAX = 220;
/** A text with more characters is cut to its first paragraph, to leave room for hints. */
const TEXT_MAX = 600;

function Assignment({ text }: { readonly text: string }): VNode {
  if (text.length <= HEADLINE_MAX) return <Paragraphs class="slide-lead" text={text} />;
  const [first, ...rest] = text.split('\n\n');
  const isCut = text.length > TEXT_MAX && rest.length > 0;
  return <Paragraphs text={isCut ? `${first} The details are on the task’s page.` : text} />;
}

interface HintsProps {
  readonly hints: readonly TaskHint[];
  readonly hasClassServer: boolean;
}

/**
 * Draws the revealed hints. A slide only has room for one block of code, so the list starts at the newest hint
 * that has code. In a class, the newest hint is enough, because people have the others on their devices.
 */
function Hints({ hints, hasClassServer }: HintsProps): VNode {
  const first = hasClassServer
    ? hints.length - 1
    : Math.max(
        0,
        hints.findLastIndex(({ code }) => code),
      );
  return (
    <ol class="slide-hints" aria-label="Hints" start={first + 1}>
      {hints.slice(first).map(({ text, code }) => (
        <li key={text}>
          <TextWithCode of={text} />
          {code && <pre translate={false}>{code}</pre>}
        </li>
      ))}
    </ol>
  );
}

export function TaskDirections(props: Props): VNode {
  const { task, room, catalog, hintsShown } = props;
  if (room)
    return (
      <>
        Press <b>{hintsShown > 0 ? 'Hints' : 'Open'}</b> at the top of your page.
      </>
    );
  const address = audienceUrlOf(props);
  const page = [...(catalog.chapters ?? []), ...catalog.steps].find(
    ({ path }) => task.path === `${path}#try-it`,
  );
  if (page)
    return (
      <>
        Open{' '}
        <b>
          {'passages' in page ? 'chapter' : 'step'} {page.number}
        </b>
        , and scroll to <b>Try it</b>.
      </>
    );
  return (
    <>
      {address ? 'Open ' : 'In your copy of the book, open '}
      <b translate={false}>{address ? `${formatShortUrl(address)}/${task.path}` : task.path}</b>.
    </>
  );
}

interface ProgressProps {
  readonly count: number;
  readonly of: number;
  readonly kind: CountKind;
}

export const SlideProgress = ({ count, of, kind }: ProgressProps): VNode => (
  <p class="slide-progress">
    <span>
      <b>{count}</b> of {Math.max(count, of)} {labelForCount(kind, count)}
    </span>
    <SlideBar share={count / Math.max(1, of)} />
  </p>
);

function TimeLeft({ seconds }: { readonly seconds: number }): VNode {
  const [count, unit] = seconds > 60 ? [Math.ceil(seconds / 60), 'minute'] : [Math.ceil(seconds), 'second'];
  return (
    <p class="slide-time" role="timer">
      <b>{count || 'Time’s up.'}</b> {count > 0 && `${unit}${count === 1 ? '' : 's'} left`}
    </p>
  );
}
