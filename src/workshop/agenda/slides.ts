/** Expands an agenda's rows into slides, in presentation order. */
import type { Agenda, AgendaRow } from './agenda.ts';
import { type CatalogQuestion, type CatalogStep, type CatalogTask, CONTEST_TASK_ID } from './catalog.ts';

/** What a slide shows. `scene`, `stop` and `whatIf` count from 0. */
export type SlideContent =
  | { readonly kind: 'join' | 'end' }
  | { readonly kind: 'scene'; readonly scene: number }
  | { readonly kind: 'stop'; readonly step: CatalogStep; readonly stop: number }
  /**
   * The two slides of a "What if …?" experiment: `guess` asks the question, and `outcome` shows the result.
   */
  | { readonly kind: 'guess' | 'outcome'; readonly step: CatalogStep; readonly whatIf: number }
  | { readonly kind: 'question' | 'votes' | 'answer'; readonly question: CatalogQuestion }
  | { readonly kind: 'task'; readonly task: CatalogTask }
  /** Asks everyone to send their plugin for the finale. */
  | { readonly kind: 'last-call' }
  | { readonly kind: 'ranking'; readonly isFinale: boolean }
  | { readonly kind: 'say'; readonly sentence: string };

/** A slide's position: the index of its agenda row, and its index within that row (`part`). */
export interface SlidePosition {
  readonly row: number;
  readonly part: number;
}

export type Slide = SlideContent & SlidePosition;

export const buildSlides = ({ rows }: Agenda): Slide[] =>
  rows.flatMap((each, row) => contentsOf(each).map((content, part) => ({ ...content, row, part })));

function contentsOf(row: AgendaRow): SlideContent[] {
  switch (row.kind) {
    case 'join':
    case 'end':
      return [{ kind: row.kind }];
    case 'story':
      return row.scenes.map((_, scene) => ({ kind: 'scene', scene }));
    case 'step': {
      const { step } = row;
      return [
        ...step.stops.map((_, stop): SlideContent => ({ kind: 'stop', step, stop })),
        ...step.whatIfs.flatMap((_, whatIf): SlideContent[] => [
          { kind: 'guess', step, whatIf },
          { kind: 'outcome', step, whatIf },
        ]),
      ];
    }
    case 'question':
      return (['question', 'votes', 'answer'] as const).map((kind) => ({ kind, question: row.question }));
    case 'task': {
      const task: SlideContent = { kind: 'task', task: row.task };
      return row.task.id === CONTEST_TASK_ID ? [task, { kind: 'ranking', isFinale: false }] : [task];
    }
    case 'finale':
      return [{ kind: 'last-call' }, { kind: 'ranking', isFinale: true }];
    case 'say':
      return [{ kind: 'say', sentence: row.sentence }];
  }
}
