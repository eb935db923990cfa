/**
 * Computes the rows of step 16's checklist: what a Pod needs to start, and the kubelet's progress on each.
 */

import { between } from '../../../clock/motion.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { type Facts, firstIncompletePhase, isLacking, isStuck, millisIn, type PodPart } from './facts.ts';
import type { StartupPhase } from './phases.ts';

/** The fraction of a row's animation that shows the kubelet's call. The rest shows its result. */
const CALL_FRACTION = 0.7;

export interface Need {
  readonly name: StartupPhase['name'];
  /** The label, both in the checklist and on the node. */
  readonly title: string;
  /** The action that meets this need, such as "PullImage". */
  readonly call: string;
  /** Whether there's nothing to do: no volume to mount, or no call to make. */
  readonly isIdle: boolean;
  /** How far the call has come, and how far its result has appeared, from 0 to 1. */
  readonly called: number;
  readonly answered: number;
  /**
   * How far the item has appeared on the node. Equals `answered`, but stays 0 if the item is never created.
   */
  readonly made: number;
  readonly isFailed: boolean;
  /** The checklist's text for a failure, such as "2 failed". */
  readonly failure: string;
  readonly millis: number;
  /** How long a call that hasn't been made yet will take. */
  readonly millisToCome: number;
  readonly tone: Tone;
}

/**
 * Returns the state of one checklist row during the animation.
 * @param move the progress toward this row's stop, from 0 to 1
 * @param previewProgress the progress toward the "Requests" stop, which previews the remaining calls
 */
export function needAt(facts: Facts, name: StartupPhase['name'], move: number, previewProgress = 0): Need {
  const isGap = name === firstIncompletePhase(facts);
  const called = between(move, 0, CALL_FRACTION);
  const answered = between(move, CALL_FRACTION, 1);
  const isFailed = isGap && isStuck(facts) && answered > 0;
  const isIdle =
    name === 'volumes'
      ? usedVolumes(facts).length === 0
      : move + previewProgress > 0 && facts.phases.every((phase) => phase.name !== name);
  const [title, call] = labelsOf(facts, name, isIdle);
  const maker = name === 'volumes' ? 'kubelet' : 'runtime';
  return {
    name,
    title,
    call: isIdle && name !== 'volumes' ? 'no call' : call,
    isIdle,
    called,
    answered,
    isFailed,
    failure: formatFailure(facts, name),
    made: isGap ? 0 : answered,
    millis: millisIn(facts, name) * called,
    millisToCome: move > 0 ? 0 : millisIn(facts, name) * between(previewProgress, 0.3, 1),
    tone: isFailed ? 'bad' : move + previewProgress > 0 ? maker : 'quiet',
  };
}

const usedVolumes = ({ volumes }: Facts): PodPart[] => volumes.filter(({ state }) => state !== 'unused');

/** Returns "failed", or a count such as "2 failed" if only some of a row's volumes or containers failed. */
function formatFailure(facts: Facts, name: StartupPhase['name']): string {
  const parts = name === 'volumes' ? usedVolumes(facts) : name === 'process' ? facts.containers : [];
  const failed = parts.filter(isLacking).length;
  return failed > 0 && failed < parts.length ? `${failed} failed` : 'failed';
}

function labelsOf(facts: Facts, name: StartupPhase['name'], isIdle: boolean): [title: string, call: string] {
  const pluralize = ({ length }: readonly unknown[], one: string): string =>
    length === 1 ? one : `${length} ${one}s`;
  switch (name) {
    case 'volumes':
      return isIdle
        ? ['no volume', 'nothing to mount']
        : [pluralize(usedVolumes(facts), 'volume'), 'mount, and wait'];
    case 'sandbox':
      return ['sandbox', 'RunPodSandbox'];
    case 'init':
      return [pluralize(facts.initContainers, 'init container'), 'pull, create, start'];
    case 'image':
      return [pluralize(facts.images, 'image'), 'PullImage'];
    case 'container':
      return [pluralize(facts.containers, 'description'), 'CreateContainer'];
    case 'process':
      return [pluralize(facts.containers, 'container'), 'StartContainer'];
  }
}
