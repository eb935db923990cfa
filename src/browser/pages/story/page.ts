/** The state that all components of the title page share: the story, and the controls around it. */

import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { isLasting } from '../../../explain/story/interventions/intervention.ts';
import { storedItem } from '../../base/dom/browser-storage.ts';
import { load } from '../../base/loading/load.ts';
import { type Clock, createClock } from '../../pictures/clock/clock.ts';
import { buildScript, type StoryScript } from '../../pictures/world/story/frame.ts';
import { Draft } from '../../state/saved-work/draft.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { readMirrors } from '../../state/saved-work/migration/mirrors.ts';
import { afterRun, FROM_LINK } from '../../state/saved-work/origin.ts';
import { isStoryKey, storyFileOf, storyKey, textOfStoryFile } from '../../state/saved-work/text-keys.ts';
import { type SwitchName, switchNames } from './examples.ts';
import type { StoryLink } from './link.ts';
import type { StoryStore } from './story-store.ts';

export interface StoryPage {
  readonly storyStore: StoryStore;
  /**
   * The animation script on screen. It includes temporary interventions: changes by the reader, such as
   * stopping the scheduler, that only last for the current scene.
   */
  readonly script: ReadonlySignal<StoryScript>;
  /** The animation script without temporary interventions. All scenes but the current one use it. */
  readonly lastingScript: ReadonlySignal<StoryScript>;
  readonly clock: Clock;
  readonly dialog: Signal<'manifest' | 'document' | 'code' | undefined>;
  /** The text in the manifest's dialog. */
  readonly manifest: TypedManifest;
  /** The line number that the manifest dialog selects when it opens. */
  readonly line: Signal<number | undefined>;
  /** The reader's drafts of the webhook and the scoring plugin. */
  readonly drafts: Readonly<Record<SwitchName, Draft>>;
  /** The story from a shared link, while it waits for the reader to agree to run it. */
  readonly pendingLink: Signal<StoryLink | undefined>;
  /** Each scene's heading, by its id. */
  readonly titles: Readonly<Record<string, string>>;
  /** Scrolls to a scene. If `focusesNext` is true, also moves the focus to the Next button. */
  goTo(scene: string, focusesNext?: boolean): void;
  /** Whether the current scene's text continues below the viewport. */
  readonly hasMoreText: ReadonlySignal<boolean>;
  /** Scrolls further through the current scene's text. Returns false if its end is already visible. */
  scrollToMoreText(): boolean;
  /** Starts loading the engine. */
  warmUp(): void;
}

/**
 * The manifest that the reader entered. It may contain Secrets, so it's only stored in sessionStorage, and
 * not with their saved work.
 */
interface TypedManifest {
  readonly text: Signal<string>;
  /** Whether the text was saved. False if sessionStorage is full or blocked. */
  readonly isSaved: Signal<boolean>;
  set(text: string): void;
}

function createTypedManifest(): TypedManifest {
  const item = storedItem('sessionStorage', 'one-pod.story.manifest');
  const text = signal(item.read() ?? '');
  const isSaved = signal(true);
  return {
    text,
    isSaved,
    set(value) {
      text.value = value;
      isSaved.value = item.write(value);
    },
  };
}

export function createStoryPage(
  storyStore: StoryStore,
  rest: Pick<StoryPage, 'titles' | 'goTo' | 'hasMoreText' | 'scrollToMoreText' | 'warmUp'>,
): StoryPage {
  const createDraft = (name: SwitchName): Draft =>
    new Draft({ key: storyKey(name), original: textOfStoryFile(storyStore.originals[name]) });
  const lastingScript = computed(() => buildScript(storyStore.story.value));
  return {
    storyStore,
    script: computed(() =>
      storyStore.shown.value === storyStore.story.value
        ? lastingScript.value
        : buildScript(storyStore.shown.value),
    ),
    lastingScript,
    clock: createClock([]),
    dialog: signal(undefined),
    manifest: createTypedManifest(),
    line: signal(undefined),
    drafts: { webhook: createDraft('webhook'), plugin: createDraft('plugin') },
    pendingLink: signal(undefined),
    ...rest,
  };
}

/**
 * Loads the webhook and plugin drafts from the saved-work database. Skips loading it if neither was ever
 * saved.
 */
export async function openDrafts({ drafts }: Pick<StoryPage, 'drafts'>): Promise<void> {
  const keys = [...readMarker().texts, ...readMirrors().map(([key]) => key)];
  if (!keys.some(isStoryKey)) return;
  const work = (
    await load('your saved work', () => import('../../state/saved-work/page-work.ts'))
  ).pageWork();
  await Promise.all(switchNames.map((name) => drafts[name].open(work)));
}

/**
 * Shows a link's program in `draft` without saving it. If `file` is undefined, goes back to the saved text.
 */
export function showLinkedProgram(draft: Draft, file: string | undefined): void {
  if (draft.origin.peek().kind === 'link') draft.showSaved();
  if (file !== undefined && file !== storyFileOf(draft.text.peek()))
    draft.show(textOfStoryFile(file), afterRun(FROM_LINK));
}

/**
 * Runs a link's story, scrolls to its scene, and replays its interventions there. Returns false if the run
 * fails.
 */
export async function runStoryLink(
  { storyStore, drafts, goTo }: StoryPage,
  { scene, interventions = [], ...premise }: StoryLink,
  focusesNext = false,
): Promise<boolean> {
  if (!(await storyStore.rerun({ ...premise, interventions: interventions.filter(isLasting) }))) return false;
  await openDrafts({ drafts }).catch(console.warn);
  for (const name of switchNames) showLinkedProgram(drafts[name], premise.programs[name]);
  goTo(scene, focusesNext);
  if (!interventions.every(isLasting)) void storyStore.intervene(interventions, scene);
  return true;
}

export interface PageProps {
  readonly page: StoryPage;
}
