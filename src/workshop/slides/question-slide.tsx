/**
 * The slides of a question: the question, its votes, and its answer, unless it's a poll. Without a class
 * server, people raise their hands.
 */

import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import type { CatalogQuestion, PrintedCommand } from '../agenda/catalog.ts';
import { letterOf } from '../agenda/questions.ts';
import { labelForCount } from './count-labels.ts';
import { Paragraphs, SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function QuestionSlide(props: SlideProps & { readonly question: CatalogQuestion }): VNode {
  const { question, room, slide } = props;
  const isAnswered = slide.kind === 'answer';
  const votes = slide.kind === 'question' ? undefined : room?.votes;
  const most = Math.max(1, ...(votes ?? []));
  return (
    <SlideFrame of={props} look="question" status={!isAnswered && <Status {...props} />}>
      <Title text={question.title} />
      {!isAnswered && question.code && (
        <pre class="slide-terminal" translate={false}>
          {question.code}
        </pre>
      )}
      {!isAnswered && question.commands.length > 0 && <Transcript commands={question.commands} />}
      <ol class="slide-choices">
        {question.choices.map(({ says, isRight }, index) => (
          <li key={says} data-right={isAnswered ? String(isRight) : undefined}>
            <b>{letterOf(index)}</b>
            {isAnswered && isRight && (
              <b role="img" aria-label="Right">
                ✓
              </b>
            )}
            <span>
              <TextWithCode of={says} />
            </span>
            {votes && <SlideBar share={(votes[index] ?? 0) / most} />}
            {votes && <b>{votes[index] ?? 0}</b>}
          </li>
        ))}
      </ol>
      {isAnswered && <Paragraphs text={question.choices.find(({ isRight }) => isRight)?.because ?? ''} />}
    </SlideFrame>
  );
}

function Status({ room, slide, question }: SlideProps & { readonly question: CatalogQuestion }): VNode {
  const total = room?.votes.reduce((sum, count) => sum + count, 0) ?? 0;
  if (room)
    return (
      <p>
        <b>
          {total} of {room.joined}
        </b>{' '}
        {labelForCount('voted', total)}
        {room.isVoteClosed
          ? '. The vote is closed.'
          : slide.kind === 'question' && '. Vote on your own device.'}
      </p>
    );
  if (slide.kind === 'question') return <p>Pick an answer, and keep it to yourself.</p>;
  const letters = question.choices.map((_, index) => `${letterOf(index)}?`).join(' ');
  return (
    <p>
      <b>Hands up.</b> Who says {letters}
    </p>
  );
}

export const SlideBar = ({ share }: { readonly share: number }): VNode => (
  <span class="slide-bar">
    <span style={{ inlineSize: `${100 * Math.min(1, share)}%` }} />
  </span>
);

const Transcript = ({ commands }: { readonly commands: readonly PrintedCommand[] }): VNode => (
  <pre class="slide-terminal" translate={false}>
    {commands.map(({ command, output }) => (
      <span key={command}>
        <b>$ {command}</b>
        {`\n${output}`.trimEnd()}
      </span>
    ))}
  </pre>
);
