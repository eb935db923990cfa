/** `<one-pod-projector>` shows the slides. It never navigates, because that would end full screen. */
import { render, type VNode } from 'preact';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { clearHash } from '../../browser/base/dom/page-address.ts';
import { watchImages } from '../../browser/state/saved-work/images.ts';
import { connectInstructor } from '../instructor/connect-instructor.ts';
import { SlideView } from '../slides/slide-view.tsx';
import { fetchCatalog } from './fetch-catalog.ts';
import { listenToKeys } from './keys.ts';
import { enterFullScreen, keepScreenAwake, toggleFullScreen } from './screen.ts';
import { SecondNextPrompt } from './second-next.tsx';
import { startAgenda } from './start-agenda.tsx';
import { TeachingSession } from './teaching.tsx';

export class ProjectorElement extends HTMLElement {
  connectedCallback(): void {
    void whileOpening(this.#open());
  }

  async #open(): Promise<void> {
    const [catalog] = await Promise.all([fetchCatalog(this), watchImages()]);
    const teaching = new TeachingSession(catalog, connectInstructor(this.dataset));
    const { show, shared } = teaching;
    const startNamedAgenda = (): void => {
      const id = location.hash.slice(1);
      if (catalog.agendas.some((each) => each.id === id) && id !== show.file.id) void startAgenda(show, id);
      clearHash();
    };
    startNamedAgenda();
    addEventListener('hashchange', startNamedAgenda);
    shared.announceProjector();
    keepScreenAwake();
    listenToKeys(teaching, { F5: enterFullScreen, f: toggleFullScreen, t: toggleTheme });
    this.replaceChildren();
    render(<Projector teaching={teaching} />, this);
  }
}

const Projector = ({ teaching }: { readonly teaching: TeachingSession }): VNode => (
  <>
    <SlideView {...teaching.slideProps(false)} />
    <SecondNextPrompt teaching={teaching} />
    {teaching.show.state.isBlank && <div class="projector-blank" />}
    <p class="projector-buttons">
      <button type="button" class="plain-button" onClick={() => teaching.show.move(-1)}>
        Back
      </button>
      <button type="button" class="plain-button" onClick={() => teaching.next()}>
        Next
      </button>
      <button type="button" class="plain-button" onClick={toggleFullScreen}>
        Full screen (F)
      </button>
    </p>
  </>
);

/**
 * Switches this window's theme. A bright room needs the light theme, even if the laptop uses the dark one.
 */
function toggleTheme(): void {
  const { dataset } = document.documentElement;
  const isDark = dataset['theme']
    ? dataset['theme'] === 'dark'
    : matchMedia('(prefers-color-scheme: dark)').matches;
  dataset['theme'] = isDark ? 'light' : 'dark';
}
