/** Loads what the build has run for the slides' pictures. */
import { useEffect, useState } from 'preact/hooks';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadCloseUp } from '../../browser/pictures/close-ups/load-close-up.ts';
import type { Scene } from '../../browser/pictures/close-ups/scene.ts';
import type { Tone } from '../../browser/pictures/shapes/tone.ts';
import type { BuiltWhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import type { Story } from '../../explain/story/story.ts';
import type { Catalog } from '../agenda/catalog.ts';
import { bookFolder } from './address.ts';

/** What's in `class/pictures.json`. */
export interface BuiltPictures {
  readonly steps: Readonly<Record<string, BuiltStep>>;
  /** In the order of the plain Pod's story. */
  readonly scenes: readonly SceneText[];
}

export interface BuiltStep {
  /** The text of its card. */
  readonly program: string;
  readonly scene: Scene;
  readonly whatIfs: readonly BuiltWhatIf[];
}

export interface SceneText {
  readonly id: string;
  readonly title: string;
  readonly tone: Tone;
  /** Backticks mark code, and `**` marks bold words. */
  readonly paragraphs: readonly string[];
}

const files = new Map<string, Promise<unknown>>();

/** Fetches a file once. After a failure, the next call tries again. */
function load<Content>(path: string): Promise<Content> {
  const loading = files.get(path) ?? fetch(new URL(path, bookFolder)).then((response) => response.json());
  files.set(path, loading);
  loading.catch(() => files.delete(path));
  return loading as Promise<Content>;
}

export const loadPictures = (): Promise<BuiltPictures> => load('class/pictures.json');

export const loadStory = (): Promise<Story> => load('stories/pod.json');

export async function loadStep(id: string): Promise<BuiltStep & { readonly closeUp: CloseUp }> {
  const [closeUp, { steps }] = await Promise.all([loadCloseUp(id), loadPictures()]);
  const built = steps[id];
  if (!closeUp || !built) throw new Error(`The book has no picture for the step ${id}.`);
  return { ...built, closeUp };
}

/** Afterward, the slides don't need the server. */
export async function loadAllPictures({ steps }: Catalog): Promise<void> {
  await Promise.allSettled([loadPictures(), loadStory()]);
  for (const { id } of steps) await Promise.allSettled([loadCloseUp(id)]);
}

/** Calls `start` when the component first appears. */
export function useLoaded<Value>(start: () => Promise<Value>): { value?: Value; trouble?: string } {
  const [loaded, setLoaded] = useState<{ value?: Value; trouble?: string }>({});
  useEffect(() => {
    start().then(
      (value) => setLoaded({ value }),
      () => setLoaded({ trouble: 'Couldn’t load the picture. Check your connection and reload.' }),
    );
  }, []);
  return loaded;
}
