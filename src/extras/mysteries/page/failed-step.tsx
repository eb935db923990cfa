/** A step's close-up, drawn from a mystery's run. Its controls belong to the step's program, so they're left out. */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { load } from '../../../browser/base/loading/load.ts';
import { createClock } from '../../../browser/pictures/clock/clock.ts';
import { ClockBar } from '../../../browser/pictures/clock/clock-bar.tsx';
import { loadCloseUp } from '../../../browser/pictures/close-ups/load-close-up.ts';
import { REST_SECONDS } from '../../../browser/pictures/close-ups/playback.ts';
import { stopsOf } from '../../../browser/pictures/close-ups/scene.ts';
import { type StageProps, StillPicture } from '../../../browser/pictures/close-ups/stage.tsx';
import type { PageStore } from '../../../browser/state/run/page-store.ts';
import type { MysteryVariant } from '../core/variant.ts';
import { findFailedScene, variantShowingCause } from './failed-scene.ts';
import { runUntilSymptom } from './mystery-run.ts';

interface Props {
  readonly store: PageStore;
  /** The step's name, such as `filter`. */
  readonly name: string;
  readonly variant: MysteryVariant;
  /** The index in `variant.causes` of the fault to show. */
  readonly index: number;
}

async function loadDrawing({ store, name, variant, index }: Props): Promise<StageProps | undefined> {
  const [run, closeUp] = await Promise.all([
    runUntilSymptom(store, variantShowingCause(variant, index)),
    load('the picture', () => loadCloseUp(name)),
  ]);
  const scene = run && closeUp && findFailedScene(name, closeUp, run, variant.causes[index]?.pod);
  return (
    closeUp &&
    scene && { closeUp, scene, clock: createClock(stopsOf(closeUp, scene), { restSeconds: REST_SECONDS }) }
  );
}

export function FailedStep({ store, name, variant, index }: Props): ComponentChildren {
  const [drawing, setDrawing] = useState<StageProps>();
  // A failure is only logged, because the explanation works without the picture.
  useEffect(
    () => void loadDrawing({ store, name, variant, index }).then(setDrawing, console.warn),
    [name, variant, index],
  );
  if (!drawing) return null;
  return (
    <figure class="close-up" data-close-up={name} aria-label="Close-up">
      <StillPicture {...drawing} />
      <div class="close-up-clock">
        <ClockBar clock={drawing.clock} />
      </div>
    </figure>
  );
}
