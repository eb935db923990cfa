/**
 * `<one-pod-story>`: the title page. Its HTML already contains the static text and the default story. This
 * element renders the parts that depend on the run, and handles scrolling, keys, dropped files and links.
 */

import { computed, effect } from '@preact/signals';
import { type ComponentChild, render } from 'preact';
import type { Story } from '../../../explain/story/story.ts';
import { announce } from '../../base/dom/announce.ts';
import { fetchJson } from '../../base/dom/fetch-json.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { load, preload } from '../../base/loading/load.ts';
import { CopyLink } from './copy-link.tsx';
import { Dialogs, runFiles } from './dialogs.tsx';
import { captureEarlyInput } from './early-input.ts';
import { Poster, Unreached } from './ending.tsx';
import { FirstScreen } from './first-screen.tsx';
import { createStoryPage, openDrafts, runStoryLink, type StoryPage } from './page.ts';
import { RunNote } from './run-note.tsx';
import { SceneScroller } from './scroll.ts';
import { Ruler, Stage, stepScene } from './stage.tsx';
import { type StorySources, StoryStore } from './story-store.ts';
import { SummarySlot } from './summary-slot.tsx';

/**
 * The JSON that the build embeds in the page: the default story, and the source of the book's webhook and
 * plugin.
 */
export interface BuiltStory {
  readonly story: Story;
  readonly originals: StorySources['originals'];
}

export class StoryElement extends HTMLElement {
  #disconnect = new AbortController();

  connectedCallback(): void {
    const { signal } = (this.#disconnect = new AbortController());
    const built = JSON.parse(
      this.querySelector('script[type="application/json"]')?.textContent ?? '',
    ) as BuiltStory;
    const sections = [...this.querySelectorAll<HTMLElement>('.scene')];
    const storyStore = new StoryStore(built.story, {
      originals: built.originals,
      fetchPrebuilt: (name) => this.#fetchStory(name),
      run: async (premise) => (await load('the cluster', importSandbox)).runInSandbox(this, premise),
    });
    const scroller = new SceneScroller(this, storyStore.scene, signal);
    const page: StoryPage = createStoryPage(storyStore, {
      titles: Object.fromEntries(
        sections.map((each) => [each.dataset['scene'], each.querySelector('h2')?.textContent]),
      ),
      // The timeout lets the new story render before the page scrolls.
      goTo: (scene, focusesNext) =>
        setTimeout(() => {
          scroller.goTo(storyStore.route.peek().includes(scene) || scene === 'onward' ? scene : 'send');
          announce(page.titles[storyStore.scene.peek()] ?? '');
          if (focusesNext)
            setTimeout(() => this.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true }));
        }),
      hasMoreText: scroller.hasMoreText,
      scrollToMoreText: () => scroller.scrollToMoreText(),
      warmUp: () => void preload(async () => (await importSandbox()).warmUp(this)),
    });
    const repeatInput = captureEarlyInput(this.querySelector('[data-part="first-screen"]') as HTMLElement);
    this.#draw(page, sections);
    signal.addEventListener(
      'abort',
      effect(() => showSections(storyStore.story.value, sections)),
    );
    signal.addEventListener(
      'abort',
      effect(() => this.setAttribute('data-at', storyStore.scene.value)),
    );
    // Preload the engine once the reader leaves the title, because the first scene has a button that runs it.
    const hasBegun = computed(() => storyStore.scene.value !== 'title');
    signal.addEventListener(
      'abort',
      effect(() => void (hasBegun.value && page.warmUp())),
    );
    this.#listen(page, signal);
    repeatInput();
    whileOpening(openDrafts(page)).catch(console.warn);
    void whileOpening(openLink(page));
  }

  disconnectedCallback(): void {
    this.#disconnect.abort();
  }

  #draw(page: StoryPage, sections: readonly HTMLElement[]): void {
    const drawInto = (parent: Element, part: string, content: ComponentChild): void => {
      const slot = parent.querySelector(`[data-part="${part}"]`);
      slot?.replaceChildren();
      if (slot) render(content, slot);
    };
    drawInto(this, 'first-screen', <FirstScreen page={page} />);
    drawInto(this, 'stage', <Stage page={page} />);
    drawInto(this, 'ruler', <Ruler page={page} />);
    for (const section of sections)
      drawInto(section, 'run', <RunNote page={page} id={section.dataset['scene'] ?? ''} />);
    drawInto(this, 'summary', <SummarySlot page={page} />);
    for (const section of sections) drawInto(section, 'copy-link', <CopyLink page={page} />);
    drawInto(this, 'unreached', <Unreached page={page} />);
    drawInto(this, 'poster', <Poster page={page} />);
    drawInto(this, 'dialogs', <Dialogs page={page} />);
  }

  #listen(page: StoryPage, signal: AbortSignal): void {
    const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') ?? false;
    addEventListener('dragover', (event) => hasFiles(event) && event.preventDefault(), { signal });
    addEventListener(
      'drop',
      (event) => {
        if (!hasFiles(event)) return;
        event.preventDefault();
        void runFiles(page, [...(event.dataTransfer?.files ?? [])]);
      },
      { signal },
    );
    addEventListener('keydown', (event) => this.#onKey(page, event), { signal });
    addEventListener('hashchange', () => whileOpening(openLink(page)), { signal });
  }

  /**
   * Handles shortcuts: Enter on the first screen runs the command, and the left and right arrows change the
   * scene.
   */
  #onKey(page: StoryPage, event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey, defaultPrevented } = event;
    if (altKey || ctrlKey || metaKey || shiftKey || defaultPrevented || !(target instanceof Element)) return;
    const isInView = this.getBoundingClientRect().bottom > innerHeight / 2;
    if (
      !isInView ||
      target.closest(
        'dialog, textarea, input:not([role="switch"]), pre, one-pod-cell, [contenteditable], header',
      )
    )
      return;
    if (key === 'Enter' && target.matches('body, h1') && page.storyStore.scene.peek() === 'title')
      this.querySelector<HTMLFormElement>('form.command')?.requestSubmit();
    else if (key === 'ArrowRight' || key === 'ArrowLeft')
      focusHeading(stepScene(page, key === 'ArrowRight' ? 1 : -1));
    else return;
    event.preventDefault();
  }

  #fetchStory(name: string): Promise<Story> {
    const folder = new URL(this.dataset['storyUrl'] ?? '', document.baseURI);
    return load('the example', () => fetchJson<Story>(new URL(`${name}.json`, folder)));
  }
}

/** Focuses a scene's heading, so that Tab continues from there and not from the previous scene. */
function focusHeading(scene: string): void {
  const heading = document.querySelector<HTMLElement>(`#scene-${scene} :is(h1, h2)`);
  heading?.setAttribute('tabindex', '-1');
  heading?.focus({ preventScroll: true });
}

const importSandbox = () => import('./run-in-sandbox.ts');

/** Shows the sections of the scenes that the run reaches, and numbers them. */
function showSections({ scenes }: Story, sections: readonly HTMLElement[]): void {
  for (const section of sections) {
    const index = scenes.findIndex(
      ({ id, state }) => id === section.dataset['scene'] && state !== 'unreached',
    );
    section.hidden = index < 0;
    section.querySelector('[data-part="count"]')?.replaceChildren(`${index + 1} of ${scenes.length}`);
  }
}

/**
 * Opens the story link in the URL, if any. A built-in example runs at once. Other links contain someone
 * else's code or text, so the reader has to confirm them.
 */
async function openLink(page: StoryPage): Promise<void> {
  const { storyStore } = page;
  const { hash } = location;
  if (!/^#story\d+\./.test(hash)) return;
  const { decodeStoryLink } = await load('the link’s story', () => import('./link.ts'));
  // The reader may have followed another link in the meantime.
  if (location.hash !== hash) return;
  try {
    const link = await decodeStoryLink(hash, storyStore.originals);
    page.pendingLink.value = storyStore.prebuiltNameOf({ ...link, interventions: [] }) ? undefined : link;
    if (page.pendingLink.peek() || !(await runStoryLink(page, link))) page.goTo('title');
  } catch (error) {
    storyStore.problem.value = { message: (error as Error).message };
  }
}
