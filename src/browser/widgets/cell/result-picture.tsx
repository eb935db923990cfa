/** Draws the step's picture inside a card's result, for programs that set a `subject`, such as exercises. */

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { ClockBar } from '../../pictures/clock/clock-bar.tsx';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { loadCloseUp } from '../../pictures/close-ups/load-close-up.ts';
import { SubjectPicker } from '../../pictures/close-ups/menu.tsx';
import { createPlayback } from '../../pictures/close-ups/playback.ts';
import { Caption, Stage } from '../../pictures/close-ups/stage.tsx';
import { connectCard } from './card-program.ts';
import type { Cell } from './cell.ts';

/** Loads the close-up of the page's step. */
export async function loadResultPicture(): Promise<{
  View(props: { readonly cell: Cell }): VNode | undefined;
}> {
  const closeUp = await loadCloseUp(document.getElementById('picture')?.dataset['closeUp']);
  return { View: ({ cell }) => closeUp && <Picture cell={cell} closeUp={closeUp} /> };
}

function Picture({ cell, closeUp }: { readonly cell: Cell; readonly closeUp: CloseUp }): VNode | undefined {
  const { state, playback } = useMemo(() => {
    const { subject = closeUp.subject } = cell.source;
    const state = new CloseUpState({ ...closeUp, subject }, { subjects: [] }, connectCard(cell));
    const playback = createPlayback(closeUp, state.scene);
    // Jump to the end of each run, because that's the state that an exercise's verdict describes.
    state.scene.subscribe(() => playback.show(undefined, 'cut'));
    return { state, playback };
  }, [cell]);
  if (!state.hasRun.value) return undefined;
  const [scene, label] = [playback.scene.value, state.label.value];
  const drawn = { closeUp, scene, clock: playback.clock };
  const pick = (subject: string): void => state.pick(subject);
  return (
    <div class="close-up result-picture">
      {label && <p class="caption">{label.text}</p>}
      <div class="close-up-picture">
        <Stage {...drawn} pick={pick} />
      </div>
      <p class="close-up-caption">
        <span>
          <Caption {...drawn} />
        </span>
      </p>
      <div class="close-up-clock">{scene.facts !== undefined && <ClockBar clock={playback.clock} />}</div>
      <SubjectPicker scene={scene} pick={pick} />
    </div>
  );
}
