/** Step 16: a stopwatch shows where the kubelet's time goes. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing, GOAL_MILLIS } from './sync-pod/drawing.tsx';
import { type Facts, gapOf, read } from './sync-pod/facts.ts';
import { millisOf } from './sync-pod/phases.ts';
import { stops } from './sync-pod/stops.tsx';

const configMaps: readonly Option[] = [
  ['none', 'none'],
  ['mounted', 'missing ConfigMap'],
];

const isFast = (facts: Facts): boolean =>
  facts.isHeard && !gapOf(facts) && millisOf(facts.phases) < GOAL_MILLIS;

export const closeUp: CloseUp<Facts> = {
  program: 'node/one-kubelet.ts',
  read,
  stops,
  ground: 'kubelet',
  description:
    'A stopwatch starts when the kubelet gets the Pod. Its hand leaves a slice each for the volumes, the sandbox, the image and the container.',
  Controls: () => (
    <>
      <Switch setting="isCached" label="image cached" />
      <Switch setting="automount" label="token volume" />
      <Choice setting="configMap" label="extra volume" options={configMaps} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: `Beat ${GOAL_MILLIS} ms with one change.`,
      isMet: (facts) => isFast(facts) && facts.hasDownloaded,
      finding: 'No volume, no wait.',
      hint(facts) {
        if (facts.mountError) return 'One missing volume holds up everything.';
        if (gapOf(facts) || facts.hasDownloaded) return undefined;
        return isFast(facts)
          ? 'That’s two changes. One is enough.'
          : 'Close. Which slice is still the largest?';
      },
    },
  ],
};
