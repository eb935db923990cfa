/**
 * Describes the effect of the reader's edit, without needing a second run. The picture's last caption answers
 * the step's question, so we use that caption if the edit changed it, and add any Pod failure.
 */
import { type ComponentChildren, type FunctionComponent, isValidElement, toChildArray } from 'preact';
import { describePodFailure } from '../../../explain/change/failure-sentence.ts';
import { describeRenamedPod } from '../../../explain/change/renamed-pod.ts';
import { clipMessage, type SentencePair } from '../../../explain/change/sentence.ts';
import { equalsIgnoringTiming } from '../../../explain/change/timing-noise.ts';
import { createNameShortener } from '../../../explain/questions/generated-names.ts';
import type { Run } from '../../../explain/questions/run.ts';
import { objectsOf } from '../../../explain/questions/versions.ts';
import type { CloseUp } from './close-up.ts';
import { meetsGoal, type Scene, stopsOf } from './scene.ts';

/**
 * Describes how the reader's scene differs from the book's. Returns undefined if the picture shows nothing
 * new, so that the caller can fall back to a general comparison of the runs.
 */
export function describeEditResult(
  closeUp: CloseUp,
  book: Scene,
  scene: Scene,
  run: Run,
  program = '',
): SentencePair | undefined {
  const shorten = createNameShortener(run.events);
  const { facts, failure, stopped } = scene;
  const [caption, bookCaption] = [lastCaptionOf(closeUp, scene), lastCaptionOf(closeUp, book)];
  // No picture suggests a replacement, such as 128Mi for 128m, so the card always does.
  const isFailureShown =
    facts !== undefined &&
    failure !== undefined &&
    !failure.clue?.to &&
    closeUp.showsFailure?.(facts, failure);
  // Some goals ask for a failure, and a fix would undo them.
  const suggestsFix = !closeUp.goals.some((goal) => meetsGoal(goal, scene));
  const failed = failure && !isFailureShown ? describePodFailure(failure, run, { suggestsFix }) : [];
  if (facts === undefined) {
    const sentence = failed.length === 0 && stopped ? [clipMessage(shorten(stopped))] : failed;
    return sentence.length > 0
      ? { sentence, without: [bookCaption], captions: [bookCaption, ...(failed.length > 0 ? [] : sentence)] }
      : undefined;
  }
  // A caption that also appears in the book's scene says nothing new: at most, the run ended sooner.
  const isInBookScene = stopsOf(closeUp, book).some((stop) =>
    equalsIgnoringTiming(caption, textOf(stop.caption)),
  );
  if (isInBookScene) {
    const sentence = failed.length > 0 ? failed : describeUnknownNode(program, run);
    return sentence && { sentence };
  }
  const added = failed.length > 0 ? failed : (describeRenamedPod(run.events) ?? closeUp.reason?.(facts));
  return {
    sentence: [shorten(caption), ...(added ? [' ', ...added] : [])],
    without: [bookCaption],
    captions: [shorten(caption), bookCaption],
    isOpen: !failure && !closeUp.showsCommandFailures,
  };
}

/** Points out a string such as `'node2'` that names none of the run's nodes, and so has no effect. */
function describeUnknownNode(program: string, run: Run): string[] | undefined {
  const nodes = objectsOf(run, 'Node').map(({ metadata }) => metadata.name);
  const unknown = program.match(/(?<=['"=])node[-_ ]?\d+(?=['"])/gi)?.find((name) => !nodes.includes(name));
  return unknown ? [`There’s no node called ${unknown}, so nothing changes.`] : undefined;
}

export const lastCaptionOf = (closeUp: CloseUp, scene: Scene): string =>
  textOf(stopsOf(closeUp, scene).findLast(({ isMissed }) => !isMissed)?.caption);

const textOf = (caption: ComponentChildren): string =>
  toChildArray(caption)
    .map((part) => {
      if (!isValidElement(part)) return part;
      const { type, props } = part;
      // Calling a component directly is safe here, because those in captions don't use hooks.
      return textOf(typeof type === 'string' ? props.children : (type as FunctionComponent)(props));
    })
    .join('');
