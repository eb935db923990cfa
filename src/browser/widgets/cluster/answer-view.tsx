/** Shows whether the chapters' two files get their way on the full cluster. */
import type { VNode } from 'preact';
import type { AnswerSentence, ClusterAnswer } from '../../../explain/bring/answer.ts';
import { chapterOfFile } from '../../../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../../explain/chapters/key.ts';
import { stepPaths } from '../../../explain/why/steps.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import type { CardAction } from '../cell/notices.tsx';

interface AnswerViewProps {
  readonly answer: ClusterAnswer;
  /** The address of the title page. */
  readonly root: string;
  readonly action?: CardAction | undefined;
}

export function AnswerView({ answer, root, action }: AnswerViewProps): VNode {
  const renderLink = ({ step, file }: AnswerSentence): VNode | undefined => {
    if (step) return <a href={root + stepPaths[step]}>See step {step}.</a>;
    const chapter = file && chapterOfFile(file);
    return chapter && <a href={`${root}${chapter.slug}/#${CHAPTERS_KEY}`}>Open chapter {chapter.number}.</a>;
  };
  return (
    <div>
      {answer.sentences.map((sentence, at) => (
        <p key={sentence.text}>
          {at === 0 && answer.verdict && (
            <b>
              <TextWithCode of={`${answer.verdict} `} />
            </b>
          )}
          <TextWithCode of={sentence.text} /> {renderLink(sentence)}{' '}
          {sentence.quote && <samp>“{sentence.quote}”</samp>}
        </p>
      ))}
      {action && (
        <button type="button" class="plain-button" onClick={action.press}>
          {action.label}
        </button>
      )}
    </div>
  );
}
