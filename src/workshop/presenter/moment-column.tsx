/** The presenter's middle column: the slide's preview, the overlay buttons, the notes, and Back and Next. */
import type { RenderableProps, VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { ExperimentSlider } from '../../browser/pages/chapter/experiment-slider.tsx';
import { savedImages } from '../../browser/state/saved-work/images.ts';
import { listRowWarnings } from '../agenda/warnings.ts';
import { Paragraphs } from '../slides/slide-frame.tsx';
import type { SlideOverlay } from '../slides/slide-props.ts';
import { SlideView } from '../slides/slide-view.tsx';
import { EditCode } from './edit-code.tsx';
import { SecondNextPrompt } from './second-next.tsx';
import { EXTRA_MINUTES, type Slideshow } from './show.ts';
import { collectNotes } from './slide-note.ts';
import type { TeachingSession } from './teaching.tsx';

const JOIN_LINE_CHARS_MAX = 80;

interface Props {
  readonly teaching: TeachingSession;
}

export function MomentColumn({ teaching }: Props): VNode {
  const { show, nextLabel } = teaching;
  const { row } = show;
  return (
    <section class="moment-column" aria-label="This moment">
      <h1 class="visually-hidden" aria-live="polite">
        <TextWithCode of={row.title} />
      </h1>
      <Preview teaching={teaching} />
      {(show.state.overlay?.kind === 'code' || show.slide.kind === 'card') && (
        <EditCode teaching={teaching} />
      )}
      {row.kind === 'experiment' && (
        <ExperimentSlider
          experiment={row.experiment}
          position={show.slide.part}
          fates={row.experiment.results[show.slide.part]?.fates}
          onMove={teaching.slideProps(false).onMoveInRow}
        />
      )}
      <section class="notes" tabIndex={0} aria-label="Notes" key={`${show.slide.row}/${show.slide.part}`}>
        {listRowWarnings(row, savedImages.value).map((warning) => (
          <p key={warning} class="row-warning">
            {warning}
          </p>
        ))}
        <Actions show={show} />
        {row.kind === 'join' && <JoinLineField show={show} />}
        <Paragraphs text={collectNotes(show.agenda, show.slide)} />
        {show.slide.row === 0 && <Preparation teaching={teaching} />}
        <Hints show={show} />
      </section>
      <p class="back-and-next">
        <button
          type="button"
          class="plain-button"
          aria-disabled={!show.neighbor(-1)}
          onClick={() => show.move(-1)}
        >
          ← Back
        </button>
        <button
          type="button"
          class="main-button"
          aria-disabled={nextLabel === undefined || teaching.isWaitingForFinale}
          onClick={() => teaching.next()}
        >
          <span>
            {nextLabel === undefined ? 'That was the last slide' : <TextWithCode of={`Next: ${nextLabel}`} />}
          </span>
          {nextLabel !== undefined && '→'}
        </button>
      </p>
    </section>
  );
}

const Preview = ({ teaching }: Props): VNode => (
  <div class="preview-area">
    <div class="preview" data-blank={teaching.show.state.isBlank || undefined} inert>
      <SlideView {...teaching.slideProps(true)} />
    </div>
    <SecondNextPrompt teaching={teaching} />
  </div>
);

const overlayNames: Readonly<Record<SlideOverlay['kind'], string>> = {
  code: 'the code',
  answer: 'the book’s answer',
  join: 'how to join',
  ranking: 'the ranking',
};

function Actions({ show }: { readonly show: Slideshow }): VNode {
  const { row, state } = show;
  const kinds = (['code', 'answer', 'join'] as const).filter(
    (kind) => show.overlayOf(kind) && kind !== row.kind,
  );
  return (
    <p class="presenter-buttons">
      {kinds.map((kind) => (
        <Action key={kind} shortcut={kind} onClick={() => show.toggleOverlay(kind)}>
          {state.overlay?.kind === kind ? 'Hide' : 'Show'} {overlayNames[kind]}
        </Action>
      ))}
      {row.kind === 'task' && (
        <>
          <Action shortcut="m" onClick={() => show.addMinutes()}>
            Add {EXTRA_MINUTES} minutes
          </Action>
          <Action shortcut="l" onClick={() => show.addMinutes(-1)}>
            Cut {EXTRA_MINUTES} minutes
          </Action>
          <a href={`../${row.task.path}`} target="_blank" rel="noopener">
            Open the task’s page
          </a>
        </>
      )}
    </p>
  );
}

interface ActionProps {
  readonly shortcut: string;
  onClick(): void;
}

/** A button that shows its keyboard shortcut, which is the first letter of `shortcut`. */
function Action({ shortcut, onClick, children }: RenderableProps<ActionProps>): VNode {
  const key = shortcut.charAt(0).toUpperCase();
  return (
    <button type="button" class="plain-button" aria-keyshortcuts={key} onClick={onClick}>
      {children} <kbd>{key}</kbd>
    </button>
  );
}

const Preparation = ({ teaching: { shared } }: Props): VNode => (
  <p>
    {shared.hasProjector.value
      ? 'Drag the projector’s window to the other screen, and press F there for full screen.'
      : 'Press “Open the projector”, and drag its window to the other screen.'}{' '}
    Page Down and Page Up work in both windows, and so does a clicker. If your screens are mirrored, you only
    need the projector’s window.
  </p>
);

const JoinLineField = ({ show }: { readonly show: Slideshow }): VNode => (
  <label class="join-line">
    A line for this slide, such as the Wi-Fi’s name
    <input
      type="text"
      maxLength={JOIN_LINE_CHARS_MAX}
      value={show.state.joinLine}
      onInput={({ currentTarget }) => show.setJoinLine(currentTarget.value)}
    />
  </label>
);

function Hints({ show }: { readonly show: Slideshow }): VNode | null {
  const { row, hintsShown } = show;
  const hints = row.kind === 'task' ? row.task.hints : [];
  if (hints.length === 0) return null;
  const nextHint = hints[hintsShown];
  return (
    <div class="presenter-hints">
      <p class="presenter-buttons">
        {nextHint && (
          <Action shortcut="h" onClick={() => show.revealHint()}>
            Show hint {hintsShown + 1}
          </Action>
        )}
        {hintsShown > 0 && (
          <button type="button" class="link-button" onClick={() => show.revealHint(-1)}>
            Hide hint {hintsShown}
          </button>
        )}
      </p>
      {nextHint && <Paragraphs text={nextHint.text} />}
      {nextHint?.code && <pre translate={false}>{nextHint.code}</pre>}
      <details>
        <summary>All hints</summary>
        <ol>
          {hints.map((hint, index) => (
            <li key={index}>
              <TextWithCode of={hint.text} />
              {hint.code && <pre translate={false}>{hint.code}</pre>}
            </li>
          ))}
        </ol>
      </details>
    </div>
  );
}
