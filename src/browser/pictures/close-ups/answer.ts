/**
 * What a step says about the reader's edit. The picture's last caption knows the step's question, so if the edit has
 * changed it, that's the answer. A Pod that has failed is added. Neither needs a second run.
 */
import { type ComponentChildren, type FunctionComponent, isValidElement, toChildArray } from 'preact';
import type { Run } from '../../../explain/questions/run.ts';
import { failureSentence } from '../../state/change/failure-sentence.ts';
import { shortenerOf } from '../../state/change/generated-names.ts';
import { saysTheSame } from '../../state/change/same-words.ts';
import { clipped, type SentencePair } from '../../state/change/sentence.ts';
import type { CloseUp } from './close-up.ts';
import { type Scene, stopsOf } from './scene.ts';

/** Undefined if the picture has nothing new to say, which leaves the answer to the general comparison. */
export function answerOf(closeUp: CloseUp, book: Scene, scene: Scene, run: Run): SentencePair | undefined {
  const shorten = shortenerOf(run.events);
  const { facts, failure, stopped } = scene;
  const [caption, books] = [lastCaptionOf(closeUp, scene), lastCaptionOf(closeUp, book)];
  const isTold = facts !== undefined && failure !== undefined && closeUp.tells?.(facts, failure);
  const failed = failure && !isTold ? failureSentence(failure, shorten) : [];
  if (facts === undefined) {
    const sentence = failed.length === 0 && stopped ? [clipped(shorten(stopped))] : failed;
    return sentence.length > 0 ? { sentence, without: [books] } : undefined;
  }
  // If the book's picture passes through this caption, the run has only ended sooner.
  const isOld = stopsOf(closeUp, book).some((stop) => saysTheSame(caption, textOf(stop.caption)));
  if (isOld) return failed.length > 0 ? { sentence: failed } : undefined;
  const added = failed.length > 0 ? failed : closeUp.reason?.(facts);
  return {
    sentence: [shorten(caption), ...(added ? [' ', ...added] : [])],
    without: [books],
    isOpen: !failure && !closeUp.tellsCommands,
  };
}

export const lastCaptionOf = (closeUp: CloseUp, scene: Scene): string =>
  textOf(stopsOf(closeUp, scene).findLast(({ isMissed }) => !isMissed)?.caption);

const textOf = (caption: ComponentChildren): string =>
  toChildArray(caption)
    .map((part) => {
      if (!isValidElement(part)) return part;
      const { type, props } = part;
      // A caption's components are plain functions, without hooks.
      return textOf(typeof type === 'string' ? props.children : (type as FunctionComponent)(props));
    })
    .join('');
