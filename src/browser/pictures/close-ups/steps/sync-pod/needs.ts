/** The things that the Pod needs, and how far the kubelet has come with each one at a moment of the animation. */

import { between } from '../../../clock/motion.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { type Facts, gapOf, isLacking, isStuck, millisIn, type Part } from './facts.ts';
import type { Phase } from './phases.ts';

/** The fraction of a move that's spent on the call. Then its result appears on the node. */
const CALL = 0.7;

export interface Need {
  readonly name: Phase['name'];
  /** The same words are in the list and on the node. */
  readonly title: string;
  /** How the kubelet gets it. */
  readonly call: string;
  /** The kubelet mounts nothing, or makes no call. */
  readonly isIdle: boolean;
  /** How far the call has come, and how far its result has appeared, from 0 to 1. */
  readonly called: number;
  readonly answered: number;
  /** The same as `answered`, but it stays 0 if the thing is still missing. */
  readonly made: number;
  readonly isFailed: boolean;
  /** What the list says if it has failed. */
  readonly failure: string;
  readonly millis: number;
  /** How long a call that hasn't been made yet will take. */
  readonly millisToCome: number;
  readonly tone: Tone;
}

/** @param foreseen how far the move to the stop that lists the requests has come */
export function needAt(facts: Facts, name: Phase['name'], move: number, foreseen = 0): Need {
  const isGap = name === gapOf(facts);
  const called = between(move, 0, CALL);
  const answered = between(move, CALL, 1);
  const isFailed = isGap && isStuck(facts) && answered > 0;
  const isIdle =
    name === 'volumes'
      ? usedVolumes(facts).length === 0
      : move + foreseen > 0 && facts.phases.every((phase) => phase.name !== name);
  const [title, call] = wordsOf(facts, name, isIdle);
  const maker = name === 'volumes' ? 'kubelet' : 'runtime';
  return {
    name,
    title,
    call: isIdle && name !== 'volumes' ? 'no call' : call,
    isIdle,
    called,
    answered,
    isFailed,
    failure: failureOf(facts, name),
    made: isGap ? 0 : answered,
    millis: millisIn(facts, name) * called,
    millisToCome: move > 0 ? 0 : millisIn(facts, name) * between(foreseen, 0.3, 1),
    tone: isFailed ? 'bad' : move + foreseen > 0 ? maker : 'quiet',
  };
}

const usedVolumes = ({ volumes }: Facts): Part[] => volumes.filter(({ state }) => state !== 'unused');

/** Counts the failures if a row stands for several things, and the others are fine. */
function failureOf(facts: Facts, name: Phase['name']): string {
  const parts = name === 'volumes' ? usedVolumes(facts) : name === 'process' ? facts.containers : [];
  const failed = parts.filter(isLacking).length;
  return failed > 0 && failed < parts.length ? `${failed} failed` : 'failed';
}

function wordsOf(facts: Facts, name: Phase['name'], isIdle: boolean): [title: string, call: string] {
  const some = ({ length }: readonly unknown[], one: string): string =>
    length === 1 ? one : `${length} ${one}s`;
  switch (name) {
    case 'volumes':
      return isIdle
        ? ['no volume', 'nothing to mount']
        : [some(usedVolumes(facts), 'volume'), 'mount, and wait'];
    case 'sandbox':
      return ['sandbox', 'RunPodSandbox'];
    case 'init':
      return [some(facts.initContainers, 'init container'), 'pull, create, start'];
    case 'image':
      return [some(facts.images, 'image'), 'PullImage'];
    case 'container':
      return [some(facts.containers, 'description'), 'CreateContainer'];
    case 'process':
      return [some(facts.containers, 'container'), 'StartContainer'];
  }
}
