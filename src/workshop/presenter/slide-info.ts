/**
 * Derives two things from a slide: the `RoomMoment` for the class server, and the label of the Next button.
 */

import type { Agenda } from '../agenda/agenda.ts';
import { listAllTokens } from '../agenda/markdown.ts';
import { isCustom, toCustomQuestion } from '../agenda/questions.ts';
import type { Slide } from '../agenda/slides.ts';
import { formatOrdinal } from '../participant/bill-text.ts';
import type { RoomMoment } from '../protocol/room.ts';
import { parsePagePath } from '../slides/address.ts';
import type { Slideshow } from './show.ts';
import { progressOf } from './show-state.ts';
import { voteIdOf } from './vote-id.ts';

export function momentOf({ row, slide, hintsShown, state }: Slideshow): RoomMoment {
  const hints = hintsShown > 0 && { hintsShown };
  switch (row.kind) {
    case 'finale':
      // Once the ranking runs, it's too late to send a plugin.
      return slide.kind === 'last-call' ? { kind: 'finale', ...hints } : { kind: 'pause' };
    case 'story':
    case 'end':
      return { kind: row.kind };
    case 'step':
      return { kind: 'step', id: row.step.id };
    case 'task':
      return { kind: 'task', id: row.task.id, ...hints };
    case 'chapter':
    case 'question': {
      if ('chapter' in slide) return { kind: 'step', id: slide.chapter.id };
      const question = row.kind === 'chapter' ? row.chapter.guess : row.question;
      const isOpen = slide.kind !== 'answer' && !progressOf(state, row.key).isRevealed;
      if (!isCustom(question)) return { kind: 'question', id: question.id, isOpen };
      return { kind: 'question', id: voteIdOf(state, row.key), isOpen, custom: toCustomQuestion(question) };
    }
    case 'experiment':
      return { kind: 'pause', path: row.experiment.path };
    case 'markdown': {
      const links = listAllTokens(row.markdown).filter((token) => token.type === 'link');
      return { kind: 'pause', path: links.flatMap(({ href }) => parsePagePath(href) ?? [])[0] };
    }
    default:
      return { kind: 'pause' };
  }
}

/** Returns the text after "Next:" on the button that leads to `slide`. */
export function describeNextSlide({ rows }: Agenda, slide: Slide): string {
  const row = rows[slide.row];
  if (slide.part === 0) return row?.title ?? '';
  switch (slide.kind) {
    case 'scene':
      return slide.scene.title;
    case 'stop':
      return slide.step.stops[slide.stop]?.name ?? '';
    case 'guess':
      return slide.step.whatIfs[slide.whatIf]?.question ?? '';
    case 'outcome':
      return slide.step.whatIfs[slide.whatIf]?.button ?? '';
    case 'passage':
      return slide.passage.name;
    case 'card':
      return `The code of \`${slide.shown.name}\``;
    case 'experiment':
      return `Move the slider to ${slide.part}`;
    case 'question':
      return 'Take a guess';
    case 'votes':
      return 'Show the votes';
    case 'answer':
      return 'Show the answer';
    case 'task-answer':
      return 'The answer’s next page';
    case 'puzzle-stop':
      return slide.task.pictureStops?.[slide.part] ?? '';
    case 'podium':
      return `Reveal ${formatOrdinal(slide.place)} place`;
    case 'ranking':
      return slide.isFinale ? 'Show the final ranking' : 'Compare the bills';
    default:
      return '';
  }
}
