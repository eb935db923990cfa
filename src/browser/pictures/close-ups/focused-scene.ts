/** Builds the data for one lesson's picture from the run of another lesson's program. */

import type { PictureFocus } from '../../../explain/change/later-steps/difference.ts';
import type { Run } from '../../../explain/questions/run.ts';
import { type CloseUp, VIEW_SEPARATOR } from './close-up.ts';
import { buildScene, type Scene, stopsOf } from './scene.ts';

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
