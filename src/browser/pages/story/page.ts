/** What every part of the title page gets: the story, and the state of the controls around it. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { isLasting } from '../../../explain/story/interventions/intervention.ts';
import { type Clock, createClock } from '../../pictures/clock/clock.ts';
import { type Script, scriptOf } from '../../pictures/world/story/frame.ts';
import type { SwitchName } from './examples.ts';
import type { StoryLink } from './link.ts';
import type { Telling } from './telling.ts';

export interface StoryPage {
  readonly telling: Telling;
  /** For the story in the picture, and for the one that the other scenes go on with. */
  readonly script: ReadonlySignal<Script>;
  readonly lastingScript: ReadonlySignal<Script>;
  readonly clock: Clock;
  readonly dialog: Signal<'manifest' | 'document' | 'code' | undefined>;
  /** The text in the manifest's dialog. */
  readonly manifest: Draft;
  /** The line that this dialog selects when it opens. */
  readonly line: Signal<number | undefined>;
  /** The reader's own versions of the two programs. */
  readonly drafts: Readonly<Record<SwitchName, Draft>>;
  /** What a link has brought. It waits for a click. */
  readonly offer: Signal<StoryLink | undefined>;
  /** Each scene's heading, by its id. */
  readonly titles: Readonly<Record<string, string>>;
  /** Scrolls to a scene. With `begins`, the keyboard's focus moves to Next. */
  goTo(scene: string, begins?: boolean): void;
  /** Whether the scene's text goes on below the window. */
  readonly hasMoreText: ReadonlySignal<boolean>;
  /** Scrolls to the rest of that text. False if there's none. */
  readOn(): boolean;
  /** Starts loading the engine. */
  warmUp(): void;
}

/** Text that's saved as the reader types it. */
export interface Draft {
  readonly text: Signal<string>;
  /** False if the storage is full or forbidden. */
  readonly isSaved: Signal<boolean>;
  set(text: string): void;
}

/** `storage` is a function, because even naming `localStorage` throws where it's forbidden. */
export function draftIn(storage: () => Storage, key: string, initial: string): Draft {
  const attempt = <T>(use: (storage: Storage) => T): T | false => {
    try {
      return use(storage());
    } catch {
      return false;
    }
  };
  const text = signal(attempt((each) => each.getItem(key)) || initial);
  const isSaved = signal(true);
  return {
    text,
    isSaved,
    set(value) {
      text.value = value;
      isSaved.value =
        attempt((each) => (value === initial ? each.removeItem(key) : each.setItem(key, value))) !== false;
    },
  };
}

export function pageOf(
  telling: Telling,
  rest: Pick<StoryPage, 'titles' | 'goTo' | 'hasMoreText' | 'readOn' | 'warmUp'>,
): StoryPage {
  const program = (name: SwitchName): Draft =>
    draftIn(() => localStorage, `one-pod.story.${name}`, telling.originals[name]);
  const lastingScript = computed(() => scriptOf(telling.story.value));
  return {
    telling,
    script: computed(() =>
      telling.shown.value === telling.story.value ? lastingScript.value : scriptOf(telling.shown.value),
    ),
    lastingScript,
    clock: createClock([]),
    dialog: signal(undefined),
    // A manifest may have Secrets, so it's only kept until the tab closes.
    manifest: draftIn(() => sessionStorage, 'one-pod.story.manifest', ''),
    line: signal(undefined),
    drafts: { webhook: program('webhook'), plugin: program('plugin') },
    offer: signal(undefined),
    ...rest,
  };
}

/** Tells a link's story, goes to its scene, and repeats its interventions there. False if the story fails. */
export async function follow(
  { telling, goTo }: StoryPage,
  { scene, interventions = [], ...premise }: StoryLink,
  begins = false,
): Promise<boolean> {
  if (!(await telling.retell({ ...premise, interventions: interventions.filter(isLasting) }))) return false;
  goTo(scene, begins);
  if (!interventions.every(isLasting)) void telling.intervene(interventions, scene);
  return true;
}

export interface PageProps {
  readonly page: StoryPage;
}
