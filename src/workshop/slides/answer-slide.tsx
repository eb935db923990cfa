/** The slide that shows one page of the book's answer to a task, with its changed lines marked. */
import type { VNode } from 'preact';
import { paginateAnswer } from '../agenda/answer-pages.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import { SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function AnswerSlide(
  props: SlideProps & { readonly task: CatalogTask; readonly page: number },
): VNode {
  const pages = paginateAnswer(props.task.answer);
  const { file = '', lines = [] } = pages[props.page] ?? {};
  const status = (
    <>
      {pages.length > 1 && `Page ${props.page + 1} of ${pages.length}. `}
      {lines.some(({ isChanged }) => isChanged) && 'The marked lines are new or changed.'}
    </>
  );
  return (
    <SlideFrame of={props} look="answer" status={status}>
      <p class="slide-topic">
        The book’s answer: <code>{file}</code>
      </p>
      <pre class="slide-answer" translate={false}>
        {lines.map(({ text, isChanged }, index) =>
          isChanged ? <ins key={index}>{text}</ins> : <span key={index}>{text}</span>,
        )}
      </pre>
    </SlideFrame>
  );
}
