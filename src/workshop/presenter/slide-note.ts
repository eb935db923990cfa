/** The notes of a single slide, which the presenter shows together with the notes of its row. */
import type { CatalogQuestion } from '../agenda/catalog.ts';
import { isPoll, letterOf } from '../agenda/questions.ts';
import type { SlideContent } from '../agenda/slides.ts';

export function noteOf(slide: SlideContent): string | undefined {
  switch (slide.kind) {
    case 'scene':
      return slide.scene.notes;
    case 'stop':
      return slide.step.stops[slide.stop]?.notes;
    case 'guess': {
      const answer = slide.step.whatIfs[slide.whatIf]?.answer;
      return `Take two or three guesses before you go on.${answer ? `\n\nThe answer: ${answer}` : ''}`;
    }
    case 'outcome':
      return slide.step.whatIfs[slide.whatIf]?.answer;
    case 'question':
      return `Read the slide aloud, and wait until most people have chosen. ${describeAnswer(slide.question)}`;
    case 'votes':
      return isPoll(slide.question)
        ? 'Ask one person from each of the two largest groups for their reason.'
        : `If the room is split, have neighbors convince each other, and vote again. ${describeAnswer(slide.question)}`;
    case 'answer':
      return explainChoices(slide.question);
    default:
      return undefined;
  }
}

function describeAnswer({ choices }: CatalogQuestion): string {
  const right = choices.findIndex(({ isRight }) => isRight);
  return right < 0 ? 'This is a poll, so no answer follows.' : `The answer is ${letterOf(right)}.`;
}

function explainChoices(question: CatalogQuestion): string {
  const { choices } = question;
  const reason = choices.find(({ isRight }) => isRight)?.because;
  const objections = choices.flatMap(({ isRight, because }, index) =>
    !isRight && because ? `Why not ${letterOf(index)}? ${because}` : [],
  );
  return [`${describeAnswer(question)} ${reason}`, ...objections].join('\n\n');
}
