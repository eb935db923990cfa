/** Collects the speaker notes for a slide, from the agenda and from the book. */
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import type { CatalogQuestion } from '../agenda/catalog.ts';
import { isCustom, isPoll, letterOf } from '../agenda/questions.ts';
import type { Slide, SlideContent } from '../agenda/slides.ts';
import { fitToTime, withoutMissingSteps } from './fit-notes.ts';

/** Returns a slide's notes as paragraphs. After a row's first slide, the row's notes move below what's new. */
export function collectNotes(agenda: Agenda, slide: Slide): string {
  const row = agenda.rows[slide.row] as AgendaRow;
  const ofSlide = [
    row.slideNotes?.[slide.part] ?? row.slideNotes?.[firstPartOf(slide)],
    adaptBookNotes(agenda, slide),
  ];
  return (slide.part === 0 ? [row.notes, ...ofSlide] : [...ofSlide, row.notes]).filter(Boolean).join('\n\n');
}

/**
 * Returns the part of the row at which a file's live code or an experiment begins. A single item of `slideNotes`
 * is about the whole file or experiment, so it stays for the functions or positions that have none.
 */
function firstPartOf(slide: Slide): number {
  if (slide.kind === 'card') return slide.part - slide.chapter.functions.indexOf(slide.shown);
  return slide.kind === 'experiment' ? 0 : slide.part;
}

function adaptBookNotes(agenda: Agenda, slide: Slide): string {
  const notes = bookNotesOf(slide) ?? '';
  // The instructor wrote a custom question's explanation, so it stays as it is.
  if ('question' in slide && isCustom(slide.question)) return notes;
  const relevant = withoutMissingSteps(notes, agenda, slide);
  const fitted =
    slide.kind === 'stop' || slide.kind === 'scene' ? fitToTime(relevant, agenda, slide) : relevant;
  // A colon may lead to code that's only on a chapter's slide, or to a paragraph that was cut.
  return fitted.replace(slide.kind === 'passage' ? /:$/gm : /:$/, '.');
}

const podiumNotes: Readonly<Record<number, string>> = {
  3: 'Read out third place, and wait for the applause. Equal bills share a place.',
  2: 'Read out second place. Ask them which change saved the most.',
  1: 'Congratulate the winners. Project their code, and let them explain it.',
};

/** A period inside code doesn't end a sentence. */
const SENTENCE = /(?:`[^`]*`|[^`])+?(?:\.(?= )|$)/g;

function bookNotesOf(slide: SlideContent): string | undefined {
  switch (slide.kind) {
    case 'scene':
      return slide.scene.notes;
    case 'stop':
      return slide.step.stops[slide.stop]?.notes;
    case 'passage':
      return slide.passage.notes;
    case 'card':
      return slide.shown === slide.chapter.functions[0]
        ? `This is \`${slide.chapter.file}\`, live. You can edit it, and type commands at the \`$\`.`
        : undefined;
    case 'experiment':
      return slide.experiment.notes;
    case 'guess': {
      // Two sentences are enough to judge a guess. The next slide's notes have the rest.
      const answer = slide.step.whatIfs[slide.whatIf]?.answer?.match(SENTENCE)?.slice(0, 2).join('');
      return `Take two or three guesses before you go on.${answer ? `\n\nThe answer: ${answer}` : ''}`;
    }
    case 'outcome':
      return slide.step.whatIfs[slide.whatIf]?.answer;
    case 'question':
      return `Read the question aloud, and wait until most people have chosen. ${describeAnswer(slide.question)}`;
    case 'votes':
      return isPoll(slide.question)
        ? 'Ask one person from each of the two largest groups for their reason.'
        : `If the room is split, have neighbors convince each other, and vote again. ${describeAnswer(slide.question)}`;
    case 'answer':
      return explainChoices(slide.question);
    case 'task':
      return slide.task.notes;
    case 'last-call':
      return 'Wait until everyone has entered their newest plugin. The finale has other days and other node names than the practice.';
    case 'ranking':
      return slide.isFinale
        ? 'While the plugins run, ask who expects to be in the top three. Next then reveals them one by one.'
        : 'This round is only practice. Ask the leaders for one tip. If there’s time left, press Back, and let people improve their plugins.';
    case 'podium':
      return podiumNotes[slide.place];
    default:
      return undefined;
  }
}

function describeAnswer({ choices }: CatalogQuestion): string {
  const right = choices.findIndex(({ isRight }) => isRight);
  return right < 0 ? 'This is a poll, so no answer follows.' : `The answer is ${letterOf(right)}.`;
}

/** The slide itself says why the right choice is right. */
function explainChoices(question: CatalogQuestion): string {
  const { choices } = question;
  const objections = choices.flatMap(({ isRight, because }, index) =>
    !isRight && because ? `Why not ${letterOf(index)}? ${because}` : [],
  );
  return [describeAnswer(question), ...objections].concat(question.notes ?? []).join('\n\n');
}
