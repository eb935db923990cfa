/** The slide that shows one page of the book's answer to a task. */
import type { VNode } from 'preact';
import { IndentedText } from '../../browser/base/code/lines.tsx';
import type { CatalogTask } from '../agenda/catalog.ts';
import { paginateAnswer } from './answer-pages.ts';
import { SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function AnswerSlide(
  props: SlideProps & { readonly task: CatalogTask; readonly page: number },
): VNode {
  const pages = paginateAnswer(props.task.answer);
  const { file = '', code = '' } = pages[props.page] ?? {};
  const status = pages.length > 1 && `Page ${props.page + 1} of ${pages.length}`;
  return (
    <SlideFrame of={props} look="answer" status={status}>
      <p class="slide-topic">
        The book’s answer: <code>{file}</code>
      </p>
      <pre translate={false}>
        <IndentedText text={code} />
      </pre>
    </SlideFrame>
  );
}
