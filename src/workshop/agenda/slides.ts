/** Expands an agenda's rows into slides, in presentation order. */
import type { Agenda, AgendaRow } from './agenda.ts';
import { paginateAnswer } from './answer-pages.ts';
import {
  type CatalogChapter,
  type CatalogExperiment,
  type CatalogFunction,
  type CatalogPassage,
  type CatalogQuestion,
  type CatalogScene,
  type CatalogStep,
  type CatalogTask,
  CONTEST_TASK_ID,
} from './catalog.ts';
import { isPoll } from './questions.ts';
import { CARD_STOP } from './subjects.ts';

/** What a slide shows. `stop` and `whatIf` count from 0. */
export type SlideContent =
  | { readonly kind: 'join' | 'end' }
  | { readonly kind: 'scene'; readonly scene: CatalogScene }
  /** `stops` has all the stops that the row shows. */
  | {
      readonly kind: 'stop';
      readonly step: CatalogStep;
      readonly stop: number;
      readonly stops: readonly number[];
    }
  /**
   * The two slides of a "What if …?" experiment: `guess` asks the question, and `outcome` shows the result.
   */
  | { readonly kind: 'guess' | 'outcome'; readonly step: CatalogStep; readonly whatIf: number }
  | { readonly kind: 'passage'; readonly chapter: CatalogChapter; readonly passage: CatalogPassage }
  /** One function of a chapter's file, as live code. */
  | { readonly kind: 'card'; readonly chapter: CatalogChapter; readonly shown: CatalogFunction }
  /** One position of an experiment's slider, which is the slide's `part`. */
  | { readonly kind: 'experiment'; readonly experiment: CatalogExperiment }
  | { readonly kind: 'question' | 'votes' | 'answer'; readonly question: CatalogQuestion }
  | { readonly kind: 'task'; readonly task: CatalogTask }
  | { readonly kind: 'task-answer'; readonly task: CatalogTask; readonly page: number }
  /** One stop of a puzzle's picture, which is the slide's `part`. */
  | { readonly kind: 'puzzle-stop'; readonly task: CatalogTask }
  /** Asks everyone to send their plugin for the finale. */
  | { readonly kind: 'last-call' }
  | { readonly kind: 'ranking'; readonly isFinale: boolean }
  /** Reveals one of the top places, which the finale's `ranking` slide hides. */
  | { readonly kind: 'podium'; readonly place: number }
  | { readonly kind: 'say'; readonly sentence: string }
  | { readonly kind: 'markdown'; readonly markdown: string };

/** A slide's position: the index of its agenda row, and its index within that row (`part`). */
export interface SlidePosition {
  readonly row: number;
  readonly part: number;
}

export type Slide = SlideContent & SlidePosition;

/** The places that the finale reveals one at a time, in that order. */
export const PODIUM_PLACES = [3, 2, 1] as const;

export const buildSlides = ({ rows }: Agenda): Slide[] =>
  rows.flatMap((each, row) => contentsOf(each).map((content, part) => ({ ...content, row, part })));

const voteSlidesOf = (question: CatalogQuestion): SlideContent[] =>
  (['question', 'votes', 'answer'] as const)
    .filter((kind) => kind !== 'answer' || !isPoll(question))
    .map((kind) => ({ kind, question }));

function contentsOf(row: AgendaRow): SlideContent[] {
  switch (row.kind) {
    case 'join':
    case 'end':
      return [{ kind: row.kind }];
    case 'story':
      return row.scenes.map((scene) => ({ kind: 'scene', scene }));
    case 'step': {
      const { step, stops, whatIfs } = row;
      return [
        ...stops.map((stop): SlideContent => ({ kind: 'stop', step, stop, stops })),
        ...whatIfs.flatMap((whatIf): SlideContent[] => [
          { kind: 'guess', step, whatIf },
          { kind: 'outcome', step, whatIf },
        ]),
      ];
    }
    case 'chapter': {
      const { chapter, stops, whatIfs } = row;
      const passages = chapter.passages
        .filter(({ id }) => stops.includes(id))
        .map((passage) => ({ kind: 'passage', chapter, passage }) as const);
      const cards = chapter.functions.map((shown) => ({ kind: 'card', chapter, shown }) as const);
      // The live code comes last, because it leads to the chapter's task. Saved `slideNotes` rely on this order.
      return [
        ...passages,
        ...(whatIfs.length > 0 ? voteSlidesOf(chapter.guess) : []),
        ...(stops.includes(CARD_STOP) ? cards : []),
      ];
    }
    case 'experiment':
      return row.experiment.results.map(() => ({ kind: 'experiment', experiment: row.experiment }));
    case 'question':
      return voteSlidesOf(row.question);
    case 'task': {
      const task: SlideContent = { kind: 'task', task: row.task };
      return row.task.id === CONTEST_TASK_ID ? [task, { kind: 'ranking', isFinale: false }] : [task];
    }
    case 'task-answer':
      if (row.isPicture)
        return row.task.pictureStops?.map(() => ({ kind: 'puzzle-stop', task: row.task })) ?? [];
      return paginateAnswer(row.task.answer).map((_, page) => ({
        kind: 'task-answer',
        task: row.task,
        page,
      }));
    case 'finale':
      return [
        { kind: 'last-call' },
        { kind: 'ranking', isFinale: true },
        ...PODIUM_PLACES.map((place): SlideContent => ({ kind: 'podium', place })),
      ];
    case 'say':
      return [{ kind: 'say', sentence: row.sentence }];
    case 'markdown':
      return [{ kind: 'markdown', markdown: row.markdown }];
  }
}
