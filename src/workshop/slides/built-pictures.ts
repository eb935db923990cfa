/** Loads the data for the slides' pictures, which is generated at build time. */
import { fetchJson } from '../../browser/base/dom/fetch-json.ts';
import { preload } from '../../browser/base/loading/load.ts';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadCloseUp } from '../../browser/pictures/close-ups/load-close-up.ts';
import type { Scene } from '../../browser/pictures/close-ups/scene.ts';
import type { PuzzleStop } from '../../browser/pictures/first-day/puzzle-stops.ts';
import type { BuiltWhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { Story } from '../../explain/story/story.ts';
import type { Catalog } from '../agenda/catalog.ts';
import { bookFolder } from './address.ts';

/** The contents of `class/pictures.json`. */
export interface BuiltPictures {
  readonly steps: Readonly<Record<string, BuiltStep>>;
  readonly chapters: readonly ChapterLogs[];
  /** The stops of each puzzle's picture, by the puzzle's task ID. */
  readonly puzzles: Readonly<Record<string, readonly Omit<PuzzleStop, 'closeUp'>[]>>;
}

/** A chapter's runs on the book's files: with its own file, without that file, and for its guess. */
export type ChapterLogs = Readonly<Record<'log' | 'without' | 'guess', ChapterLog>>;

export interface BuiltStep {
  /** The source code of the step's program. */
  readonly program: string;
  readonly scene: Scene;
  readonly whatIfs: readonly BuiltWhatIf[];
}

const fetchCache = new Map<string, Promise<unknown>>();

/** Fetches a JSON file and caches the result. Failures aren't cached, so the next call tries again. */
function fetchOnce<Content>(path: string): Promise<Content> {
  const loading = fetchCache.get(path) ?? fetchJson(new URL(path, bookFolder));
  fetchCache.set(path, loading);
  loading.catch(() => fetchCache.delete(path));
  return loading as Promise<Content>;
}

export const loadPictures = (): Promise<BuiltPictures> => fetchOnce('class/pictures.json');

export const loadStory = (): Promise<Story> => fetchOnce('stories/pod.json');

export async function loadStep(id: string): Promise<BuiltStep & { readonly closeUp: CloseUp }> {
  const [closeUp, { steps }] = await Promise.all([loadCloseUp(id), loadPictures()]);
  const built = steps[id];
  if (!closeUp || !built) throw new Error(`The book has no picture for the step ${id}.`);
  return { ...built, closeUp };
}

export async function loadPuzzle(taskId: string): Promise<PuzzleStop[]> {
  const stops = (await loadPictures()).puzzles[taskId] ?? [];
  return Promise.all(stops.map(async (stop) => ({ ...stop, closeUp: (await loadStep(stop.step)).closeUp })));
}

/**
 * Preloads the data and code for all pictures, so that the slides keep working without the server. Anything
 * that fails to load is skipped.
 */
export async function loadAllPictures({ steps }: Catalog): Promise<void> {
  await preload(loadPictures, loadStory);
  for (const { id } of steps) await preload(() => loadCloseUp(id));
}
