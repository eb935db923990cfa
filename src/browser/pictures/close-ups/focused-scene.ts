/** Builds the data for one lesson's picture from the run of another lesson's program. */

import type { PictureFocus } from '../../../explain/change/later-steps/difference.ts';
import { findPositionBeforeExit } from '../../../explain/change/later-steps/node-steps.ts';
import { type PodLife, readPodLife } from '../../../explain/questions/pod-life.ts';
import type { Run } from '../../../explain/questions/run.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { type StepName, stepNumber } from '../../../explain/step-number.ts';
import { type CloseUp, VIEW_SEPARATOR } from './close-up.ts';
import { buildScene, type Scene, stopsOf } from './scene.ts';

/** Draws what one Pod goes through in a step, whatever else the run does. */
export function buildStepScene(
  name: StepName,
  closeUp: CloseUp,
  run: Run,
  pod: string,
  container?: string,
): Scene {
  const step = stepNumber(name);
  // Without this, a picture would fall back on one of the run's other Pods.
  const ofPod = step > stepNumber('authorization') ? { ...closeUp, subjects: () => [pod] } : closeUp;
  const position = findEndOfStep(step, readPodLife(run, pod));
  return buildFocusedScene(ofPod, run, pod, { position, ...(container && { container }) });
}

/** Returns how many events a step draws, so that it leaves out later commands, and a later crash. */
function findEndOfStep(step: number, life: PodLife<Run>): number | undefined {
  const answered = life.request.at(-1)?.id;
  if (step <= stepNumber('post')) return ofKind(life.run.events.slice(answered), 'command.finished')[0]?.id;
  if (step <= stepNumber('validating-admission')) return answered;
  return step <= stepNumber('create-container') ? findPositionBeforeExit(life) : undefined;
}

export function buildFocusedScene(closeUp: CloseUp, whole: Run, pod: string, focus: PictureFocus): Scene {
  const { position, container, outlined = [] } = focus;
  const run = { ...whole, events: whole.events.slice(0, position) };
  try {
    // Steps 5 and 6 draw requests instead of Pods. At `position`, the Pod's request is the latest.
    const subjects = position === undefined ? undefined : closeUp.subjects?.(run);
    const subject = !subjects || subjects.includes(pod) ? pod : subjects.at(-1);
    const scene = buildScene(closeUp, run, container ? subject + VIEW_SEPARATOR + container : subject);
    stopsOf(closeUp, scene);
    // Drop the other subjects and the calls to the reader's code, which only the other lesson can open.
    return Object.assign(scene, { subjects: [], calls: [], outlined });
  } catch (error) {
    // A reader's program can put anything into its trace, so `buildScene` and `stopsOf` may throw.
    console.warn(error);
    return { subjects: [], subject: '' };
  }
}
