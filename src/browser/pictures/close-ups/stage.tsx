/** Renders a close-up's drawing and caption for the current time of its animation. */

import type { ComponentChildren } from 'preact';
import { useContext, useErrorBoundary, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { nameOf } from '../../../explain/questions/run.ts';
import { useSize } from '../../base/dom/use-size.ts';
import type { Clock } from '../clock/clock.ts';
import { arrival } from '../clock/motion.ts';
import { withMarkedNames } from './caption-names.tsx';
import { BUSY_DAY, type CloseUp, HEIGHT, NARROW, TALL, VIEW_SEPARATOR, WIDE } from './close-up.ts';
import { HiddenTable } from './hidden-table.tsx';
import { openablesIn, PickContext } from './kit/openable.tsx';
import { OutlinedParts } from './kit/part.tsx';
import { callAt, type Scene, stopAt, stopsOf } from './scene.ts';

/** The minimum box width for the wide drawing, in px. Below it, the text would be too small. */
const WIDE_FROM = 500;
/**
 * From this aspect ratio up, even a small box gets the wide drawing, because the narrow one would be no
 * larger. The pinned picture on a phone is an example.
 */
const WIDE_RATIO = 1.55;
/** The minimum box height in px, and the maximum aspect ratio, for the tall drawing. */
const TALL_FROM = 410;
const TALL_RATIO = 1.45;

interface Size {
  readonly width: number;
  readonly height: number;
}

const tall: Size = { width: WIDE, height: TALL };
const wide: Size = { width: WIDE, height: HEIGHT };
const narrow: Size = { width: NARROW, height: HEIGHT };

/** The size of drawing that fits a box. */
function sizeFor(box: Size, { canBeTall }: CloseUp): Size {
  if (box.width < Math.min(WIDE_FROM, WIDE_RATIO * box.height)) return narrow;
  return canBeTall && box.height >= TALL_FROM && box.width < TALL_RATIO * box.height ? tall : wide;
}

/** What it takes to draw one moment. */
interface MomentProps {
  readonly closeUp: CloseUp;
  readonly scene: Scene;
  readonly clock: Pick<Clock, 'time'>;
}

export interface StageProps extends MomentProps {
  readonly clock: Clock;
}

interface Props extends MomentProps {
  /** Selects another subject to draw. Undefined in a static picture. */
  readonly pick?: ((subject: string) => void) | undefined;
  /**
   * Whether the stage is in a step's picture column, which is usually tall. If so, the build also prerenders
   * the tall drawing, to avoid a jump on load.
   */
  readonly isInColumn?: boolean;
  /** Content to show instead of the close-up's drawing and panel. */
  readonly children?: ComponentChildren;
}

export function Stage({ closeUp, scene, clock, pick, isInColumn, children }: Props): ComponentChildren {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  // At build time there's no box to measure, so draw several sizes and let frame.css show one.
  const sizes = size
    ? [sizeFor(size, closeUp)]
    : [...(closeUp.canBeTall && isInColumn ? [tall] : []), wide, narrow];
  const panel = scene.facts === undefined || children ? undefined : closeUp.panel?.(scene.facts);
  // Whether the reader opened one Pod from the overview of all Pods (`BUSY_DAY`), which needs a Back button.
  // A table expands its rows in place instead.
  const isOpened = !panel && scene.subject !== BUSY_DAY && scene.subjects.includes(BUSY_DAY);
  // Opening or closing a Pod removes the focused element. So focus the Back button after opening, and the Pod
  // after closing.
  const previousSubject = useRef<string | undefined>(undefined);
  const open = (subject: string): void => {
    if (!panel && !subject.startsWith(VIEW_SEPARATOR)) previousSubject.current = scene.subject;
    pick?.(subject);
  };
  useLayoutEffect(() => {
    if (previousSubject.current === undefined) return;
    const pod = openablesIn(box.current).find(({ dataset }) => dataset['opens'] === previousSubject.current);
    (pod ?? box.current?.querySelector('button'))?.focus({ preventScroll: true });
    previousSubject.current = undefined;
  }, [scene.subject]);
  return (
    <div ref={box} class="close-up-stage" data-tone={closeUp.ground}>
      {isOpened && pick && (
        <div class="close-up-back">
          <button
            type="button"
            class="tool"
            onClick={() => open(BUSY_DAY)}
            onKeyDown={({ key }) => key === 'Escape' && open(BUSY_DAY)}
          >
            <span aria-hidden="true">←</span> All Pods
          </button>
          <b translate={false}>{formatSubject(scene.subject ?? '')}</b>
        </div>
      )}
      {scene.facts === undefined ? (
        <p>{scene.stopped ?? CANNOT_DRAW}</p>
      ) : (
        <PickContext.Provider value={pick && open}>
          {panel?.(clock.time.value)}
          {children ||
            sizes.map((each) => (
              <Drawing
                key={each.width + each.height}
                closeUp={closeUp}
                scene={scene}
                clock={clock}
                {...each}
              />
            ))}
          {!children && <HiddenTable closeUp={closeUp} facts={scene.facts} />}
        </PickContext.Provider>
      )}
    </div>
  );
}

export const formatSubject = (subject: string): string =>
  subject.startsWith('default/') ? `Pod ${nameOf(subject)}` : subject;

const CANNOT_DRAW = 'Couldn’t draw this run. The full map still shows it.';

export function Drawing({ closeUp, scene, clock, width, height }: MomentProps & Size): ComponentChildren {
  // Catch errors in the drawing, because a reader's program can put anything into its trace.
  const failed = useRef<Scene | undefined>(undefined);
  useErrorBoundary(() => {
    failed.current = scene;
  });
  const stops = useMemo(() => stopsOf(closeUp, scene), [scene]);
  const outlinedByEdit = useContext(OutlinedParts);
  if (failed.current === scene) return <p>{CANNOT_DRAW}</p>;
  const isDay = scene.subject === BUSY_DAY;
  const time = clock.time.value;
  const progress = (name: string): number => {
    const index = stops.findIndex((stop) => stop.name === name);
    return index < 0 || stops[index]?.isMissed ? 0 : arrival(time, index);
  };
  return (
    <svg
      data-tall={height === TALL || undefined}
      viewBox={`0 0 ${width} ${height}`}
      role={isDay ? 'group' : 'img'}
      aria-label={isDay ? BUSY_DAY : closeUp.description}
    >
      {/* Firefox would read an image's labels one by one, without their positions. */}
      <g aria-hidden={!isDay || undefined}>
        <OutlinedParts.Provider value={scene.outlined ?? outlinedByEdit}>
          <closeUp.Drawing
            facts={scene.facts}
            time={time}
            progress={progress}
            width={width}
            height={height}
            call={callAt(stops, scene, time)}
          />
        </OutlinedParts.Provider>
      </g>
    </svg>
  );
}

/** Shows the caption of the current stop (keyframe), as soon as the animation starts moving to it. */
export function Caption({ closeUp, scene, clock }: MomentProps): ComponentChildren {
  const stops = useMemo(() => stopsOf(closeUp, scene), [scene]);
  if (scene.facts === undefined)
    return scene.isSkipped ? 'This run skips this step.' : 'This run didn’t get far enough for this picture.';
  const stop = stops.slice(0, stopAt(clock.time.value) + 1).findLast(({ isMissed }) => !isMissed);
  return withMarkedNames(stop?.caption);
}

/** The drawing and its caption, without controls. */
export const StillPicture = (props: StageProps): ComponentChildren => (
  <>
    <div class="close-up-picture">
      <Stage {...props} />
    </div>
    <p class="close-up-caption">
      <span>
        <Caption {...props} />
      </span>
    </p>
  </>
);
