/** Lists the quizzes and polls from the instructor's agenda, with the number of votes for each choice. */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { formatCount } from '../../explain/wording/format-count.ts';
import type { CustomVote } from '../protocol/contents.ts';

export const CustomVotes = ({ questions }: { readonly questions: readonly CustomVote[] }): VNode => (
  <div class="custom-votes">
    <h2>Your questions</h2>
    {questions.map(({ cell, title, choices, right, votes }, at) => (
      <div key={cell}>
        <h3>
          {at + 1}. <TextWithCode of={title} />
        </h3>
        <ol type="A">
          {choices.map((choice, index) => (
            <li key={choice} class={index === right ? 'solved' : undefined}>
              <b>{formatCount(Object.values(votes).filter((vote) => vote === index).length, 'vote')}:</b>{' '}
              <TextWithCode of={choice} /> {index === right && '✓'}
            </li>
          ))}
        </ol>
      </div>
    ))}
  </div>
);
