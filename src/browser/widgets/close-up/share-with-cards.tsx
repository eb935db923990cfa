/** Tells the cards what the picture shows: the call that's playing, its last caption, and the picture itself on a phone. */
import { computed, effect, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { nameOf } from '../../../explain/questions/run.ts';
import { withMarkedNames } from '../../pictures/close-ups/caption-names.tsx';
import { WIDE } from '../../pictures/close-ups/close-up.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { callAt, stopsOf } from '../../pictures/close-ups/scene.ts';
import { Caption, Drawing, NoDrawing } from '../../pictures/close-ups/stage.tsx';
import type { Cell } from '../cell/cell.ts';
import { cellsIn } from '../cell/cell-element.tsx';

export function shareWithCards(own: Cell, state: CloseUpState, playback: Playback): void {
  const { scene, clock, hasEnded } = playback;
  const { closeUp } = state;
  if (!own.result.peek()?.run)
    [own.calls.value, own.callsOf.value] = [scene.peek().calls ?? [], state.original];

  computed(() => own.result.value?.run).subscribe(
    (run) => run && run === own.store.run.peek()?.id && playback.finish(),
  );

  // A close-up can know better which calls belong to its picture, such as those of one day in 30.
  effect(() => {
    const [run, shown] = [own.result.value?.run, own.store.run.value?.id];
    if (closeUp.calls && run && run === shown && own.store.side.value === 'yours')
      own.calls.value = scene.value.calls ?? [];
  });

  scene.subscribe(({ subject }) => (own.drawnPod.value = subject && nameOf(subject)));
  const stops = computed(() => stopsOf(closeUp, scene.value));
  const playing = computed(() => callAt(stops.value, scene.value, clock.time.value)?.id);
  effect(() => {
    const [id, drawn] = [playing.value, state.drawnProgram.value];
    for (const { cell } of cellsIn(document))
      if (cell) cell.playingCall.value = cell.source.key === drawn ? id : undefined;
  });
  effect(() => {
    const last = stops.value.findLast(({ isMissed }) => !isMissed)?.caption;
    // A space keeps the line's place while the picture plays.
    own.ending.value = state.label.value ? undefined : hasEnded.value ? withMarkedNames(last) : '\u00a0';
  });

  const SmallPicture = (): VNode => {
    const props = { closeUp, scene: scene.value, clock };
    return (
      <div class="small-close-up" data-tone={closeUp.ground}>
        {scene.value.facts === undefined ? (
          <NoDrawing scene={scene.value} />
        ) : (
          <Drawing {...props} width={WIDE} />
        )}
        <p>
          <Caption {...props} />
        </p>
      </div>
    );
  };
  // It's only drawn while it can be seen. On a wide screen, it never is.
  const isInView = signal(false);
  const place = document.getElementById(own.source.key)?.querySelector('.small-picture');
  if (place)
    new IntersectionObserver((entries) => (isInView.value = entries.at(-1)?.isIntersecting ?? false), {
      rootMargin: '200px',
    }).observe(place);
  isInView.subscribe((is) => {
    own.smallPicture.value = is && <SmallPicture />;
    // It has no clock of its own to start it with.
    if (is) playback.finish();
  });
}
