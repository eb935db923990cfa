/** Types for a parsed workshop agenda, in which each ID has been resolved to a step, question or task. */
import type { CatalogQuestion, CatalogStep, CatalogTask } from './catalog.ts';

export interface Agenda {
  readonly title: string;
  /** A description that helps an instructor choose between agendas. */
  readonly about: string;
  /** The agenda's items. The first is always of the kind `join`, and the last of the kind `end`. */
  readonly rows: readonly AgendaRow[];
}

/** What an agenda row covers. The scheduling contest has the kind `task`. */
export type RowSubject =
  | { readonly kind: 'join' | 'finale' | 'end' }
  | { readonly kind: 'story'; readonly scenes: readonly string[] }
  | { readonly kind: 'step'; readonly step: CatalogStep }
  | { readonly kind: 'question'; readonly question: CatalogQuestion }
  | { readonly kind: 'task'; readonly task: CatalogTask }
  | { readonly kind: 'task-answer'; readonly task: CatalogTask }
  | { readonly kind: 'say'; readonly sentence: string };

export type AgendaRow = RowSubject & {
  /** Identifies the row within its agenda, such as `step score`. It's derived from the row's content. */
  readonly key: string;
  readonly title: string;
  /** The planned start time, in minutes since the workshop began. */
  readonly start: number;
  readonly minutes: number;
  /** Speaker notes, which only the instructor sees. */
  readonly notes: string;
  readonly isOptional: boolean;
};

export function totalMinutes({ rows }: Agenda): number {
  const { start = 0, minutes = 0 } = rows.at(-1) ?? {};
  return start + minutes;
}

/** Formats a number of minutes as hours and minutes: 65 becomes `1:05`. */
export const formatClock = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(Math.floor(minutes % 60)).padStart(2, '0')}`;
