/** What every part of the title page gets: the story, and the state of the controls around it. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { isLasting } from '../../../explain/story/interventions/intervention.ts';
import { type Clock, createClock } from '../../pictures/clock/clock.ts';
import { type Script, scriptOf } from '../../pictures/world/story/frame.ts';
import { Draft } from '../../state/saved-work/draft.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { storyFileOf, storyKey, textOfStoryFile } from '../../state/saved-work/mirrors.ts';
import { afterRun, FROM_LINK } from '../../state/saved-work/origin.ts';
import { type SwitchName, switchNames } from './examples.ts';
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
  readonly manifest: TypedManifest;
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

/** A manifest may have Secrets, so it's only kept until the tab closes, and isn't part of the reader's saved work. */
interface TypedManifest {
  readonly text: Signal<string>;
  /** False if the storage is full or forbidden. */
  readonly isSaved: Signal<boolean>;
  set(text: string): void;
}

const MANIFEST_KEY = 'one-pod.story.manifest';

function typedManifest(): TypedManifest {
  const text = signal('');
  const isSaved = signal(true);
  try {
    text.value = sessionStorage.getItem(MANIFEST_KEY) ?? '';
  } catch {
    // The storage is forbidden.
  }
  return {
    text,
    isSaved,
    set(value) {
      text.value = value;
      try {
        sessionStorage.setItem(MANIFEST_KEY, value);
        isSaved.value = true;
      } catch {
        isSaved.value = false;
      }
    },
  };
}

export function pageOf(
  telling: Telling,
  rest: Pick<StoryPage, 'titles' | 'goTo' | 'hasMoreText' | 'readOn' | 'warmUp'>,
): StoryPage {
  const program = (name: SwitchName): Draft =>
    new Draft({ key: storyKey(name), original: textOfStoryFile(telling.originals[name]) });
  const lastingScript = computed(() => scriptOf(telling.story.value));
  return {
    telling,
    script: computed(() =>
      telling.shown.value === telling.story.value ? lastingScript.value : scriptOf(telling.shown.value),
    ),
    lastingScript,
    clock: createClock([]),
    dialog: signal(undefined),
    manifest: typedManifest(),
    line: signal(undefined),
    drafts: { webhook: program('webhook'), plugin: program('plugin') },
    offer: signal(undefined),
    ...rest,
  };
}

/** A draft starts with the reader's own text. The database only loads if it may have a newer one. */
export async function openDrafts({ drafts }: StoryPage): Promise<void> {
  if (!switchNames.some((name) => readMarker().texts.includes(storyKey(name)))) return;
  const work = await (await import('../../state/saved-work/page-work.ts')).pageWork();
  await Promise.all(switchNames.map((name) => drafts[name].open(work)));
}

/** Shows a program that the reader has run from a link, without saving it. Undefined goes back to the saved text. */
export function showLinked(draft: Draft, file: string | undefined): void {
  if (draft.origin.peek().kind === 'link') draft.showSaved();
  if (file !== undefined && file !== storyFileOf(draft.text.peek()))
    draft.show(textOfStoryFile(file), afterRun(FROM_LINK));
}

/** Tells a link's story, goes to its scene, and repeats its interventions there. False if the story fails. */
export async function follow(
  { telling, drafts, goTo }: StoryPage,
  { scene, interventions = [], ...premise }: StoryLink,
  begins = false,
): Promise<boolean> {
  if (!(await telling.retell({ ...premise, interventions: interventions.filter(isLasting) }))) return false;
  for (const name of switchNames) showLinked(drafts[name], premise.programs[name]);
  goTo(scene, begins);
  if (!interventions.every(isLasting)) void telling.intervene(interventions, scene);
  return true;
}

export interface PageProps {
  readonly page: StoryPage;
}
