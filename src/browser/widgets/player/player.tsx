/**
 * The run player: an animated picture of the cluster, with a timeline, a switch between compared runs, and
 * event details.
 */

import { useSignal } from '@preact/signals';
import type { ComponentChildren, ComponentType } from 'preact';
import { useEffect, useErrorBoundary } from 'preact/hooks';
import { SideSwitch } from '../../base/dom/side-switch.tsx';
import { ClockBar } from '../../pictures/clock/clock-bar.tsx';
import { EventDetails } from './event-details.tsx';
import { EventList } from './event-list.tsx';
import type { PlayerPlayback } from './playback.ts';

export interface PlayerProps {
  readonly playback: PlayerPlayback;
  /** The address of the book's first page. */
  readonly root: string;
  /** The number of the page's step. Playback starts at that step's first event. */
  readonly step?: number | undefined;
  /**
   * The component that draws the cluster. It's passed in, so that each page only loads the picture that it
   * uses.
   */
  readonly Picture: ComponentType<Props>;
  /** Handles the Close button, which only appears if this is set. */
  readonly onClose?: (() => void) | undefined;
}

export function Player({ playback, root, step, Picture, onClose }: PlayerProps): ComponentChildren {
  const showsDetails = useSignal(false);
  const hasRun = playback.store.run.value !== undefined;
  useEffect(() => {
    if (hasRun && step) playback.openAtStep(step);
  }, [hasRun]);
  const toggleDetails = (): void => {
    showsDetails.value = !showsDetails.value;
    if (showsDetails.value && !playback.store.moment.value) playback.goToPointOfInterest(step);
  };
  return (
    <div class="player">
      {onClose && (
        <div class="player-top">
          <Sides playback={playback} />
          <button type="button" class="player-close" onClick={onClose}>
            Close
          </button>
        </div>
      )}
      <div class="player-world">
        <World key={playback.store.run.value?.id} playback={playback} Picture={Picture} />
      </div>
      <div class="player-now">
        <Caption playback={playback} />
        {!onClose && <Sides playback={playback} />}
        <More playback={playback} />
        <button type="button" aria-expanded={showsDetails.value} onClick={toggleDetails}>
          Details
        </button>
      </div>
      {playback.film.value.stops.length > 1 ? <ClockBar clock={playback.clock} /> : <div class="clock" />}
      {showsDetails.value && (
        <div class="player-details">
          <EventList playback={playback} />
          <EventDetails playback={playback} root={root} />
        </div>
      )}
    </div>
  );
}

type Props = Pick<PlayerProps, 'playback'>;

function World({ playback, Picture }: Pick<PlayerProps, 'playback' | 'Picture'>): ComponentChildren {
  // Catch rendering errors, because a reader's program can put anything into its trace.
  const [error] = useErrorBoundary();
  if (error) return <p>Couldn’t draw this run.</p>;
  return <Picture playback={playback} />;
}

function Caption({ playback: { store, caption } }: Props): ComponentChildren {
  return (
    <p>
      <time>{store.moment.value?.time}</time> <span class="player-words">{caption.value}</span>
    </p>
  );
}

function Sides({ playback }: Props): ComponentChildren {
  const { run, side } = playback.store;
  if (!run.value?.cell?.original) return null;
  return (
    <SideSwitch
      showsEdited={side.value === 'yours'}
      choose={(isEdited) => void playback.showSide(isEdited ? 'yours' : 'without')}
    />
  );
}

/**
 * Buttons for the parts of the run that aren't shown: the time before the last command, and the unloaded end
 * of a long run.
 */
function More({ playback }: Props): ComponentChildren {
  const { store, startsAtCommand } = playback;
  const unloadedCount = store.side.value === 'yours' ? (store.run.value?.kept ?? 0) : 0;
  return (
    <>
      {startsAtCommand.value && (
        <button type="button" onClick={() => playback.playAll()}>
          Play the whole run
        </button>
      )}
      {unloadedCount > 0 && (
        <button type="button" onClick={() => void store.loadMore()}>
          Load more events ({unloadedCount} left)
        </button>
      )}
    </>
  );
}
