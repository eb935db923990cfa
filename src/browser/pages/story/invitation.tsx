/**
 * A scene's button that invites the reader to intervene in the run, such as by stopping the scheduler, and
 * the result below it.
 */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { isLasting } from '../../../explain/story/interventions/intervention.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { handlesOf } from '../../pictures/world/story/handles.ts';
import type { PageProps } from './page.ts';
import { InterventionResult } from './result.tsx';
import { describeInvitation } from './words/invitations.ts';

export function Invitation({ page, id }: PageProps & { readonly id: string }): ComponentChildren {
  const { storyStore } = page;
  const isHere = storyStore.scene.value === id;
  const script = (isHere ? page.script : page.lastingScript).value;
  const { story } = script;
  const scene = story.scenes.find((each) => each.id === id);
  const handles = useMemo(() => (scene ? handlesOf(script, scene) : []), [script, scene]);
  const done = story.interventions ?? [];
  // Offer the first intervention that isn't active. The `watch` scene always offers to toggle the scheduler.
  const next = (scene?.kind !== 'watch' && handles.find(({ isOn }) => !isOn)) || handles[0];
  const isTouched = handles.some(({ isOn }) => isOn) || !done.every(isLasting);
  const box = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  // Scroll the result into view, and then the heading, which takes priority if both don't fit.
  useLayoutEffect(() => {
    if (!isTouched || !isHere) return;
    for (const part of [box.current, document.querySelector(`#scene-${id} > h2`)])
      part?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  }, [String(done)]);
  if (!scene || (!next && !isTouched)) return null;
  // The button goes above the result if its intervention is done, and below it if it offers another one.
  const isDone = next?.isOn === true && scene.kind !== 'watch';
  const isRunning = isHere && storyStore.pending.value !== undefined;
  const undo = (): void => {
    // Move the focus off the Undo button, which is about to be removed.
    button.current?.focus({ preventScroll: true });
    void storyStore.intervene(
      done.filter(
        (each) => isLasting(each) && !handles.some(({ isOn, leadsTo }) => isOn && !leadsTo.includes(each)),
      ),
    );
  };
  return (
    <div ref={box} class="invitation" data-tone="reader" data-touched={isTouched ? '' : undefined}>
      <button
        ref={button}
        type="button"
        data-follows={isTouched && !isDone ? '' : undefined}
        aria-pressed={isDone}
        onClick={() => next && storyStore.intervene(next.leadsTo, id)}
      >
        <span>
          <TextWithCode of={describeInvitation(story, scene)} />
        </span>
      </button>
      <div aria-live="polite" aria-atomic="true">
        {isRunning ? (
          <p>Running it again…</p>
        ) : (
          isTouched && <InterventionResult page={page} script={script} scene={scene} />
        )}
      </div>
      {isTouched && (
        <p class="links">
          <button type="button" class="link" onClick={undo}>
            Undo
          </button>
          <button type="button" class="link" onClick={() => (page.dialog.value = 'code')}>
            Show as code
          </button>
        </p>
      )}
    </div>
  );
}
