/** Types for a parsed workshop agenda, in which each ID has been resolved to a step, question or task. */
import type {
  CatalogChapter,
  CatalogExperiment,
  CatalogQuestion,
  CatalogScene,
  CatalogStep,
  CatalogTask,
} from './catalog.ts';

export interface Agenda {
  readonly title: string;
  /** A description that helps an instructor choose between agendas. */
  readonly about: string;
  /** The agenda's items. Only Markdown slides can come before `join`, and the last item is always `end`. */
  readonly rows: readonly AgendaRow[];
}

/** What an agenda row covers. The scheduling contest has the kind `task`. */
export type RowSubject =
  | { readonly kind: 'join' | 'finale' | 'end' }
  | { readonly kind: 'story'; readonly scenes: readonly CatalogScene[] }
  /** `stops` and `whatIfs` are the indexes of those that the row shows. */
  | {
      readonly kind: 'step';
      readonly step: CatalogStep;
      readonly stops: readonly number[];
      readonly whatIfs: readonly number[];
    }
  /** `stops` and `whatIfs` are the IDs of the parts that the row shows. */
  | {
      readonly kind: 'chapter';
      readonly chapter: CatalogChapter;
      readonly stops: readonly string[];
      readonly whatIfs: readonly string[];
    }
  | { readonly kind: 'experiment'; readonly experiment: CatalogExperiment }
  | { readonly kind: 'question'; readonly question: CatalogQuestion }
  | { readonly kind: 'task'; readonly task: CatalogTask }
  /** The book's answer as code, or with `isPicture`, in its puzzle's picture. */
  | { readonly kind: 'task-answer'; readonly task: CatalogTask; readonly isPicture?: true }
  | { readonly kind: 'say'; readonly sentence: string; readonly isBreak?: true }
  | { readonly kind: 'markdown'; readonly markdown: string };

export type AgendaRow = RowSubject & {
  /** Identifies the row within its agenda, such as `step score`. It's derived from the row's content. */
  readonly key: string;
  readonly title: string;
  /** The planned start time, in minutes since the workshop began. */
  readonly start: number;
  readonly minutes: number;
  /** Speaker notes, which only the instructor sees. */
  readonly notes: string;
  /** More speaker notes, with one item for each of the row's slides. */
  readonly slideNotes?: readonly string[] | undefined;
  /** Markdown for the printed handout. */
  readonly handout?: string | undefined;
  readonly isOptional: boolean;
};

export function totalMinutes({ rows }: Agenda): number {
  const { start = 0, minutes = 0 } = rows.at(-1) ?? {};
  return start + minutes;
}

export const formatTimeOfDay = (at: number): string =>
  new Date(at).toLocaleTimeString([], { timeStyle: 'short' });

/** Formats a number of minutes as hours and minutes: 65 becomes `1:05`. */
export const formatClock = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(Math.floor(minutes % 60)).padStart(2, '0')}`;
