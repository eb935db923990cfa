/**
 * The terminal's frame. As a drawer, it's a bar at the bottom of the text that opens, and whose top edge can be dragged.
 * As a pane, it fills its box and is always open, except in a narrow window, where it's a drawer too. Both can
 * be widened to the window. On a step, the bar also has the Pod's status, which opens the Pod's document.
 */
import { type Signal, useSignal } from '@preact/signals';
import type { ComponentChildren, RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { PictureMoment } from '../../state/run/run.ts';
import { Icon } from './icon.tsx';

export type TerminalLayout = 'drawer' | 'pane';

/** What the drawer shows, or undefined while it's closed. */
export type DrawerView = 'terminal' | 'pod' | undefined;

/** The drawer's height, in percent of the window's. The style sheet keeps it below the page's header. */
const HEIGHT = { min: 20, initial: 40, withStatus: 47, max: 100, perKey: 10 } as const;

interface Props {
  readonly place: TerminalLayout;
  readonly view: Signal<DrawerView>;
  readonly moment?: PictureMoment | undefined;
  /** Whether commands answer at `moment`. If they don't, their output may differ from the Pod's status. */
  readonly isAtMoment?: boolean;
  readonly podDocument?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function Drawer({ place, view, moment, isAtMoment, podDocument, children }: Props): ComponentChildren {
  const isOpen = view.value !== undefined;
  const showsPod = view.value === 'pod';
  const status = useRef<HTMLButtonElement>(null);
  const frame = useRef<HTMLElement>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  /** Where Escape takes the focus back to. */
  const cameFrom = useRef<HTMLElement | null>(null);
  const initialHeight = moment ? HEIGHT.withStatus : HEIGHT.initial;
  const height = useSignal<number>(initialHeight);
  const isWide = useSignal(false);
  /** Incremented each time the reader opens the terminal, to trigger the effect that focuses its input. */
  const entered = useSignal(0);

  const enter = (event: Event): void => {
    event.preventDefault();
    if (!frame.current?.contains(document.activeElement))
      cameFrom.current = document.activeElement as HTMLElement;
    view.value = 'terminal';
    entered.value++;
  };
  const leave = (): void => {
    view.value = undefined;
    const before = cameFrom.current === document.body ? null : cameFrom.current;
    ((showsPod ? status.current : before) ?? toggle.current)?.focus({ preventScroll: true });
    cameFrom.current = null;
  };

  useLayoutEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    const isShortcut = (key: KeyboardEvent): boolean =>
      key.altKey && !key.ctrlKey && !key.metaKey && key.code === 'KeyK';
    const isLink = ({ target }: Event): boolean =>
      (target as Element).closest('a[href="#terminal"]') !== null;
    document.addEventListener('keydown', (event) => isShortcut(event) && enter(event), { signal });
    document.addEventListener('click', (event) => isLink(event) && enter(event), { signal });
    return () => listeners.abort();
  }, []);
  // Expose the drawer's height to CSS, so that the page can keep its content clear of the drawer.
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    if (isOpen) style.setProperty('--terminal-block', `${height.value}dvh`);
    else style.removeProperty('--terminal-block');
  }, [isOpen, height.value]);
  // Scroll a card's result into view if the opened drawer covers it.
  useLayoutEffect(() => {
    const top = frame.current?.getBoundingClientRect().top ?? 0;
    const isCovered = ({ bottom }: DOMRect): boolean => bottom > top && bottom <= innerHeight;
    const results = isOpen ? [...document.querySelectorAll('one-pod-cell .result')] : [];
    results.find((result) => isCovered(result.getBoundingClientRect()))?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  // Focus the editor or the input. If neither has loaded, focus `.body`, which passes the focus on later.
  useLayoutEffect(() => {
    const find = (selector: string) => frame.current?.querySelector<HTMLElement>(selector);
    if (entered.value > 0)
      (find('.cm-content') ?? find('textarea') ?? find('.body'))?.focus({ preventScroll: true });
  }, [entered.value]);

  return (
    <section
      id="terminal"
      class={place}
      aria-label="kubectl terminal"
      data-open={view.value}
      data-wide={isWide.value && !showsPod ? '' : undefined}
      style={{ '--height': `${height.value}dvh` }}
      ref={frame}
      onKeyDown={(event) => event.key === 'Escape' && !event.defaultPrevented && leave()}
    >
      <ResizeHandle frame={frame} height={height} initialHeight={initialHeight} />
      {moment?.status && (
        <button
          type="button"
          class="pod-status"
          title="Show the Pod’s document"
          data-section={moment.section}
          aria-expanded={showsPod}
          ref={status}
          onClick={() => (view.value = showsPod ? undefined : 'pod')}
        >
          {view.value === 'terminal' && !isAtMoment ? 'In the picture: ' : renderTimeLabel(moment)}
          <b>{moment.status}</b>
        </button>
      )}
      {showsPod && (
        <div class="pod">
          {podDocument}
          <button type="button" class="close" onClick={leave}>
            Close
          </button>
        </div>
      )}
      <button
        type="button"
        class="toggle"
        aria-expanded={view.value === 'terminal'}
        aria-keyshortcuts="Alt+K"
        ref={toggle}
        onClick={(event) => (view.value === 'terminal' ? (view.value = undefined) : enter(event))}
      >
        <Icon name="prompt" />
        kubectl terminal
        <Icon name="down" />
      </button>
      <p class="name" aria-hidden="true">
        <Icon name="prompt" />
        kubectl terminal
      </p>
      <button
        type="button"
        class="widen"
        title="As wide as the window"
        aria-pressed={isWide.value}
        onClick={() => (isWide.value = !isWide.value)}
      >
        Wide
      </button>
      <div class="body" hidden={showsPod} tabIndex={-1}>
        {children}
      </div>
    </section>
  );
}

/** The length of the longest status that fits on one line after "At this moment", on a laptop's screen. */
const SHORT_STATUS_MAX = 42;

function renderTimeLabel({ when, status = '' }: PictureMoment): ComponentChildren {
  if (when) return `${when}: `;
  return status.length <= SHORT_STATUS_MAX && <span class="now">At this moment: </span>;
}

interface ResizeHandleProps {
  readonly frame: RefObject<HTMLElement | null>;
  readonly height: Signal<number>;
  readonly initialHeight: number;
}

/** The drawer's resize handle, for dragging or the arrow keys. A double click toggles full height. */
function ResizeHandle({ frame, height, initialHeight }: ResizeHandleProps): ComponentChildren {
  const grabbed = useRef({ height: 0, y: 0 });
  const shown = (): number => (100 * (frame.current?.offsetHeight ?? 0)) / innerHeight;
  const resize = (percent: number): void => {
    height.value = Math.min(HEIGHT.max, Math.max(HEIGHT.min, percent));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { min, max, perKey } = HEIGHT;
    const wanted = { ArrowUp: shown() + perKey, ArrowDown: shown() - perKey, Home: min, End: max }[event.key];
    if (wanted === undefined) return;
    event.preventDefault();
    resize(wanted);
  };
  return (
    <hr
      class="edge"
      tabIndex={0}
      aria-label="Height of the terminal"
      aria-valuemin={HEIGHT.min}
      aria-valuemax={HEIGHT.max}
      aria-valuenow={Math.round(height.value)}
      onKeyDown={onKeyDown}
      onDblClick={() => resize(height.value === HEIGHT.max ? initialHeight : HEIGHT.max)}
      onPointerDown={({ currentTarget, pointerId, clientY }) => {
        grabbed.current = { height: shown(), y: clientY };
        currentTarget.setPointerCapture(pointerId);
      }}
      onPointerMove={({ currentTarget, pointerId, clientY }) => {
        if (currentTarget.hasPointerCapture(pointerId))
          resize(grabbed.current.height + (100 * (grabbed.current.y - clientY)) / innerHeight);
      }}
    />
  );
}
