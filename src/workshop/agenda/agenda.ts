/** An agenda whose IDs have been looked up in the catalog. */
import type { CatalogQuestion, CatalogStep, CatalogTask } from './catalog.ts';

export interface Agenda {
  readonly title: string;
  /** What an instructor should know before they choose it. */
  readonly about: string;
  /** Starts with joining, and stops with the end. */
  readonly rows: readonly Row[];
}

/** What a row is about. The contest is a task. */
export type Subject =
  | { readonly kind: 'join' | 'finale' | 'end' }
  | { readonly kind: 'story'; readonly scenes: readonly string[] }
  | { readonly kind: 'step'; readonly step: CatalogStep }
  | { readonly kind: 'question'; readonly question: CatalogQuestion }
  | { readonly kind: 'task'; readonly task: CatalogTask }
  | { readonly kind: 'say'; readonly sentence: string };

export type Row = Subject & {
  readonly title: string;
  /** In minutes since the agenda began. */
  readonly start: number;
  readonly minutes: number;
  /** Only the instructor sees them. */
  readonly notes: string;
  readonly isOptional: boolean;
};

export const minutesOf = ({ rows }: Agenda): number => rows.reduce((sum, { minutes }) => sum + minutes, 0);

/** Minutes as hours and minutes, such as `1:05`. */
export const clockOf = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(Math.floor(minutes % 60)).padStart(2, '0')}`;
