/** Builds a step's scene from the run of another step's program. */
import type { Run } from '../../../explain/questions/run.ts';
import type { PictureFocus } from '../../state/change/later-steps/difference.ts';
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
    // Drop the other subjects and the calls, because only the other step's card can open them.
    return Object.assign(scene, { subjects: [], calls: [], outlined });
  } catch (error) {
    // A reader's program can put anything into its trace, so reading its facts or their stops may fail.
    console.warn(error);
    return { subjects: [], subject: '' };
  }
}
