/**
 * The instructor's page. Its Present tab shows the agenda, the current slide and the participants, and its
 * Results tab shows who has solved what.
 */
import { type Signal, signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import { clearHash } from '../../browser/base/dom/page-address.ts';
import { load } from '../../browser/base/loading/load.ts';
import { watchImages } from '../../browser/state/saved-work/images.ts';
import { pageWork } from '../../browser/state/saved-work/page-work.ts';
import { site } from '../../explain/site.ts';
import { ClassView } from '../instructor/class-view.tsx';
import { SlideOverlayContext } from '../instructor/code-links.tsx';
import { SubmissionDialog } from '../instructor/submission-dialog.tsx';
import { reloadAfterOutage } from '../slides/reload-after-outage.ts';
import type { SlideOverlay } from '../slides/slide-props.ts';
import { AgendaColumn } from './agenda-column.tsx';
import type { AgendaEditorProps } from './agenda-editor.tsx';
import { ClockView } from './clock-view.tsx';
import { type DroppedFiles, EditableAgenda } from './editable-agenda.ts';
import { listenToKeys } from './keys.ts';
import { MomentColumn } from './moment-column.tsx';
import { RoomColumn } from './room-column.tsx';
import { keepScreenAwake } from './screen.ts';
import type { Slideshow } from './show.ts';
import { startAgenda } from './start-agenda.tsx';
import type { TeachingSession } from './teaching.tsx';

const RESULTS_HASH = '#results';

type View = 'present' | 'edit' | 'results';

interface PresenterProps {
  readonly teaching: TeachingSession;
  readonly view: Signal<View>;
  /** The editable copy of each built-in agenda, by ID. */
  readonly editableAgendas: ReadonlyMap<string, EditableAgenda>;
}

/** The agenda editor's component, which is loaded when it's first opened. */
const Editor = signal<((props: AgendaEditorProps) => VNode) | undefined>(undefined);

export async function showPresenter(host: HTMLElement, teaching: TeachingSession): Promise<void> {
  const { show, shared } = teaching;
  const view = signal<View>('present');
  const editableAgendas = new Map(
    show.catalog.peek().agendas.map((file) => [file.id, new EditableAgenda(show, file)]),
  );
  await watchImages();
  await Promise.all(
    [...editableAgendas.values()].map((agenda) =>
      agenda.draft.open(pageWork()).then(() => agenda.syncToSlides()),
    ),
  );
  syncWithHash(show, view);
  view.subscribe(async (shown) => {
    if (shown === 'edit')
      Editor.value = (await load('the editor', () => import('./agenda-editor.tsx'))).AgendaEditor;
  });
  acceptDrops((dropped) => {
    view.value = 'edit';
    (editableAgendas.get(show.file.id) as EditableAgenda).dropped.value = dropped;
  });
  keepScreenAwake();
  shared.watchProjector();
  listenToKeys(teaching, {}, () => view.value === 'present');
  host.replaceChildren();
  render(<Presenter teaching={teaching} view={view} editableAgendas={editableAgendas} />, host);
}

/**
 * Syncs the view with the URL's fragment: `#present/ID` starts an agenda, `#edit/ID` opens its editor, and
 * `#results` opens the Results tab.
 */
function syncWithHash(show: Slideshow, view: Signal<View>): void {
  const read = async (): Promise<void> => {
    if (location.hash === RESULTS_HASH) view.value = 'results';
    const [, verb, id] = /^#(present|edit)\/(.+)$/.exec(location.hash) ?? [];
    if (!id) return;
    const isKnown = show.catalog.peek().agendas.some((each) => each.id === id);
    const shouldStart = isKnown && (verb === 'present' || id !== show.file.id);
    clearHash();
    if (!shouldStart || (await startAgenda(show, id))) view.value = verb as View;
  };
  void read();
  addEventListener('hashchange', read);
  view.subscribe((shown) => {
    // Don't overwrite an existing fragment. If storage is unavailable, it holds the instructor's key.
    if (shown === 'results' && !location.hash) history.replaceState(undefined, '', RESULTS_HASH);
    if (shown !== 'results' && location.hash === RESULTS_HASH) clearHash();
  });
}

function acceptDrops(open: (dropped: DroppedFiles) => void): void {
  addEventListener(
    'dragover',
    (event) => event.dataTransfer?.types.includes('Files') && event.preventDefault(),
  );
  const drop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    // Keep the event from the editor, which would insert the file's text at the pointer.
    event.stopPropagation();
    event.preventDefault();
    const isOnText = event.target instanceof Element && event.target.closest('.cm-editor');
    open({ files, point: isOnText ? { x: event.clientX, y: event.clientY } : undefined });
  };
  addEventListener('drop', drop, { capture: true });
}

function Presenter({ teaching, view, editableAgendas }: PresenterProps): VNode {
  const { show, shared } = teaching;
  const instructor = teaching.instructor.value;
  const showOverSlides = (overlay: SlideOverlay): void => show.setOverlay(overlay);
  const LoadedEditor = view.value === 'edit' && Editor.value;
  return (
    <SlideOverlayContext.Provider value={shared.hasProjector.value ? showOverSlides : undefined}>
      <div class="presenter">
        <Header teaching={teaching} view={view} />
        {view.value === 'results' ? (
          <div class="presenter-results">
            <ClassView instructor={instructor} />
          </div>
        ) : (
          <div class="presenter-columns">
            <AgendaColumn show={show} onEdit={() => (view.value = 'edit')} />
            {LoadedEditor ? (
              <LoadedEditor
                key={show.file.id}
                show={show}
                own={editableAgendas.get(show.file.id) as EditableAgenda}
                onClose={() => (view.value = 'present')}
              />
            ) : (
              <>
                <MomentColumn teaching={teaching} />
                <RoomColumn teaching={teaching} />
              </>
            )}
          </div>
        )}
      </div>
      {instructor && <SubmissionDialog instructor={instructor} />}
    </SlideOverlayContext.Provider>
  );
}

function Header({ teaching, view }: Omit<PresenterProps, 'editableAgendas'>): VNode {
  const { show, shared } = teaching;
  const isResults = view.value === 'results';
  const openProjector = (event: Event): void => {
    // Open a popup, which can be dragged to the other screen. If the browser blocks it, the link opens a tab.
    const { href, target } = event.currentTarget as HTMLAnchorElement;
    const popup = open(href, target, 'popup,width=1280,height=720');
    if (!popup) return;
    event.preventDefault();
    // Leave out the fragment, which names an agenda that the instructor may switch from.
    reloadAfterOutage(popup, href.replace(/#.*/, ''));
  };
  const pickAgenda = async (menu: HTMLSelectElement): Promise<void> => {
    // Release the focus, or the next arrow key would pick another agenda instead of changing the slide.
    menu.blur();
    await startAgenda(show, menu.value);
    menu.value = show.file.id;
  };
  return (
    <header>
      <a class="book" href="../workshop/" target="_blank" rel="noopener">
        {site.name}
      </a>
      <select
        aria-label="Agenda"
        value={show.file.id}
        onChange={({ currentTarget }) => pickAgenda(currentTarget)}
      >
        {show.catalog.value.agendas.map(({ id, title }) => (
          <option key={id} value={id}>
            {id === show.file.id ? show.agenda.title : title}
            {Object.hasOwn(show.state.edited, id) && ' (edited)'}
          </option>
        ))}
      </select>
      <nav aria-label="Class view">
        <button type="button" aria-current={!isResults} onClick={() => (view.value = 'present')}>
          Present
        </button>
        <button type="button" aria-current={isResults} onClick={() => (view.value = 'results')}>
          Results
        </button>
      </nav>
      <ClockView teaching={teaching} />
      {shared.hasProjector.value ? (
        <p class="projector-is-open">Projector is {show.state.isBlank ? 'blank' : 'open'}</p>
      ) : (
        <a
          class="main-button"
          href={`../projector/#${show.file.id}`}
          target="one-pod-slides"
          onClick={openProjector}
        >
          Open the projector
        </a>
      )}
    </header>
  );
}
