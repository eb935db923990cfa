/** The slide that shows one page of the book's answer to a task, with its changed lines marked. */
import type { VNode } from 'preact';
import { CodeText } from '../../browser/base/code/code-text.tsx';
import { paginateAnswer } from '../agenda/answer-pages.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import { highlighter } from './markdown-slide.tsx';
import { Paragraphs, SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function AnswerSlide(
  props: SlideProps & { readonly task: CatalogTask; readonly page: number },
): VNode {
  const pages = paginateAnswer(props.task.answer);
  const { file = '', lines = [] } = pages[props.page] ?? {};
  const code = lines.map(({ text }) => text).join('\n');
  const tokens = highlighter.value?.highlightCode(code, file.split('.').at(-1) ?? '');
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
        {lines.map(({ text, isChanged }, index) => {
          const Line = isChanged ? 'ins' : 'span';
          return (
            <Line key={index}>
              <CodeText line={tokens?.[index] ?? text} />
            </Line>
          );
        })}
      </pre>
      {props.page === 0 && props.task.explanation && <Paragraphs text={props.task.explanation} />}
    </SlideFrame>
  );
}
