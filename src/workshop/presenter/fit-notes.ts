/** Adapts the book's text to an agenda, for use as a slide's speaker notes. */
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import { buildSlides, type Slide } from '../agenda/slides.ts';

/** A slow pace, which leaves time to point at the picture. */
const WORDS_PER_MINUTE = 100;

const STEP_REFERENCE = /\bsteps? (\d+)|\bthe (next|previous) step\b/gi;
const CHAPTER_REFERENCE = /\bchapter (\d)/gi;
/** Matches a reference that its sentence can do without, as in "the namespaces from step 17", or a comparison. */
const ASIDE = /(?<!\bones?) from step \d+|(?: as|, like) `\w+`(?: did)? in chapter \d/g;
const SENTENCE_END = /(?<=[.?!][”)]?) /;

/** Removes the references to steps and chapters that the agenda doesn't show, usually along with their sentences. */
export function withoutMissingSteps(text: string, { rows }: Agenda, slide: Slide): string {
  const shown = rows.flatMap((row) => (row.kind === 'step' ? row.step.number : []));
  const current = 'step' in slide ? slide.step.number : Number.NaN;
  const chapters = rows.flatMap((row) => (row.kind === 'chapter' ? row.chapter.number : []));
  const isDangling = (part: string): boolean =>
    ('step' in slide &&
      [...part.matchAll(CHAPTER_REFERENCE)].some(([, number]) => !chapters.includes(Number(number)))) ||
    [...part.matchAll(STEP_REFERENCE)].some(
      ([, number, side]) => !shown.includes(number ? Number(number) : current + (side === 'next' ? 1 : -1)),
    );
  return text
    .replace(ASIDE, (aside) => (isDangling(aside) ? '' : aside))
    .split('\n\n')
    .map((paragraph) =>
      paragraph
        .split(SENTENCE_END)
        .filter((sentence) => !isDangling(sentence))
        .join(' '),
    )
    .filter(Boolean)
    .join('\n\n');
}

/** Returns the first paragraph of a text, and as many more as there's time to say on this slide. */
export function fitToTime(text: string, agenda: Agenda, slide: Slide): string {
  const { minutes, notes, slideNotes } = agenda.rows[slide.row] as AgendaRow;
  const slideCount = buildSlides(agenda).filter(({ row }) => row === slide.row).length;
  const ownNotes = `${slide.part === 0 ? notes : ''} ${slideNotes?.[slide.part] ?? ''}`;
  let wordsLeft = (WORDS_PER_MINUTE * minutes) / slideCount - countWords(ownNotes);
  // A paragraph that ends in a colon stays with the code that it introduces.
  return text
    .split(/(?<!:)\n\n/)
    .filter((paragraph, index) => (wordsLeft -= countWords(paragraph)) >= 0 || index === 0)
    .join('\n\n');
}

const countWords = (text: string): number => text.match(/\S+/g)?.length ?? 0;
