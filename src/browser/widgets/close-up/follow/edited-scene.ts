/** Builds a step's scene from the run of a remembered edit, whether or not the edit changes that step. */

import { findPositionBeforeExit } from '../../../../explain/change/later-steps/node-steps.ts';
import { type ContinuedRun, type PodLife, readPodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import type { CloseUp } from '../../../pictures/close-ups/close-up.ts';
import { buildFocusedScene } from '../../../pictures/close-ups/focused-scene.ts';
import type { Scene } from '../../../pictures/close-ups/scene.ts';
import type { RememberedEdit } from '../../../state/run/remembered-edit.ts';

/** The last of the steps that draw a command, that draw a request, that admit the Pod, and that start it. */
const LAST_STEP = { command: 4, request: 6, admission: 9, startup: 20 } as const;

export function buildEditedScene(
  closeUp: CloseUp,
  step: number,
  run: ContinuedRun,
  { pod, steps, failsAt }: Pick<RememberedEdit, 'pod' | 'steps' | 'failsAt'>,
): Scene {
  const listed = steps[step];
  if (listed) return buildFocusedScene(closeUp, run, pod, listed);
  const life = readPodLife(run, pod);
  // Without this, a picture would fall back on one of the run's other Pods.
  const ofPod: CloseUp = { ...closeUp, subjects: () => [pod] };
  const focus = { position: findEndOfStep(step, life) };
  const scene = buildFocusedScene(step > LAST_STEP.request ? ofPod : closeUp, run, pod, focus);
  const hasStarted = life.containers.some(({ starts }) => starts.length > 0);
  if (!failsAt || step <= failsAt.step || (hasStarted && scene.facts !== undefined)) return scene;
  const empty = buildFocusedScene({ ...ofPod, read: () => undefined }, run, pod, {});
  return Object.assign(empty, { stoppedAt: failsAt });
}

/** Returns how many events a step draws, so that it leaves out later commands, and a later crash. */
function findEndOfStep(step: number, life: PodLife): number | undefined {
  const answered = life.request.at(-1)?.id;
  if (step <= LAST_STEP.command) return ofKind(life.run.events.slice(answered), 'command.finished')[0]?.id;
  if (step <= LAST_STEP.admission) return answered;
  return step <= LAST_STEP.startup ? findPositionBeforeExit(life) : undefined;
}
