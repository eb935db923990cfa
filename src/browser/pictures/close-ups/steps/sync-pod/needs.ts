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
  readonly tone: Tone;
}

export function needAt(facts: Facts, name: Phase['name'], move: number): Need {
  const isGap = name === gapOf(facts);
  const called = between(move, 0, CALL);
  const answered = between(move, CALL, 1);
  const isFailed = isGap && isStuck(facts) && answered > 0;
  const isIdle =
    name === 'volumes'
      ? usedVolumes(facts).length === 0
      : move > 0 && facts.phases.every((phase) => phase.name !== name);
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
    tone: isFailed ? 'bad' : move > 0 ? maker : 'quiet',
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
  const some = ({ length }: readonly unknown[], one: string, many = `${one}s`): string =>
    length === 1 ? one : `${length} ${many}`;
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
      return [some(facts.containers, 'container'), 'CreateContainer'];
    case 'process':
      return [some(facts.containers, 'process', 'processes'), 'StartContainer'];
  }
}
