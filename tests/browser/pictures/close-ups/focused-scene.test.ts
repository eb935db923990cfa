/** Tests drawing one step's edited run in other steps' pictures. */

import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { createClock } from '../../../../src/browser/pictures/clock/clock.ts';
import { buildStepScene } from '../../../../src/browser/pictures/close-ups/focused-scene.ts';
import { readPodMoments } from '../../../../src/browser/pictures/close-ups/pod-moments.ts';
import { type Scene, sourceOf, stopsOf } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { StillPicture } from '../../../../src/browser/pictures/close-ups/stage.tsx';
import type { FollowedEdit } from '../../../../src/browser/state/run/follow-edit.ts';
import type { PodMoment } from '../../../../src/browser/state/run/run.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import type { StepName } from '../../../../src/explain/step-number.ts';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { followEdit, inWebhook, stepAt, suggestedEditsOf } from '../../../explain/change/follow-edit.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';

interface ShownStep {
  readonly scene: Scene;
  readonly moments: readonly PodMoment[];
  /** The drawing and the caption at the last stop. */
  readonly html: string;
}

async function showEdited(edit: FollowedEdit, step: number): Promise<ShownStep> {
  const { run } = edit.edited.life;
  const closeUp = await closeUpOf(stepAt(step).name);
  const scene = buildStepScene(stepAt(step).name as StepName, closeUp, run, edit.edited.life.key);
  const clock = createClock(stopsOf(closeUp, scene));
  return {
    scene,
    moments: readPodMoments(closeUp, scene, sourceOf(scene)?.run ?? run),
    html: renderToString(h(StillPicture, { closeUp, scene, clock })),
  };
}

const followWarmUp = async (step: number): Promise<FollowedEdit> =>
  (await followEdit(step, ...suggestedEditsOf(step))) as FollowedEdit;

test('with node-2 as the favorite, the picture and the terminal say node-2 on steps 15 to 23', async () => {
  const edit = await followWarmUp(14);
  const { store } = nodeStore();
  store.setClusterSource({
    firstRun: () => ({ program: edit.edited.program, purpose: 'page', origin: APPROVED, title: '' }),
  });
  for (let step = 15; step <= 23; step++) {
    const { scene, moments, html } = await showEdited(edit, step);
    expect(scene.facts, `step ${step}`).toBeDefined();
    // Step 15 also draws the nodes that don't get the Pod.
    const texts = [step === 15 ? html.split('close-up-caption')[1] : html];
    for (const moment of moments) {
      store.pictureMoment.value = { ...moment, section: 'lesson' };
      texts.push(moment.node, (await store.command({ kind: 'kubectl', line: 'get pods -o wide' })).stdout);
    }
    expect(texts.at(-1), `step ${step}`).toContain('node-2');
    expect(new Set(texts.join().match(/node-\d/g)), `step ${step}`).toEqual(new Set(['node-2']));
  }
});

test('the steps before a rejection draw the edited command, and those after it say why the Pod stopped', async () => {
  const edit = await followWarmUp(2);
  expect((await showEdited(edit, 4)).scene.subject).toBe('run nginx --image nginx -n shop');
  expect((await showEdited(edit, 6)).scene.subject).toContain('create pods');
  expect((await showEdited(edit, 16)).scene.stopped).toContain('namespaces "shop" not found');
});

test('a Pod that keeps exiting is drawn at its first start in step 16, and still gets to step 23', async () => {
  const edit = (await followEdit(7, inWebhook("nginx.args = ['sleep', '5']"))) as FollowedEdit;
  expect((await showEdited(edit, 16)).html).toContain('will start after');
  expect((await showEdited(edit, 23)).html).toContain('isn’t Ready anymore');
});
