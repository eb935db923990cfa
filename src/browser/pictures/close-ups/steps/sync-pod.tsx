/** Step 16: a stopwatch shows where the kubelet's time goes. */
import type { CloseUp } from '../close-up.ts';
import { Group, Switch } from '../kit/controls.tsx';
import { Drawing, GOAL_MILLIS } from './sync-pod/drawing.tsx';
import { type Facts, gapOf, isToken, read } from './sync-pod/facts.ts';
import { millisOf } from './sync-pod/phases.ts';
import { stops } from './sync-pod/stops.tsx';

const isFast = (facts: Facts): boolean =>
  facts.isHeard && !gapOf(facts) && millisOf(facts.phases) < GOAL_MILLIS;

export const closeUp: CloseUp<Facts> = {
  program: 'steps/sync-pod.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'kubelet',
  description:
    'A stopwatch starts when the kubelet gets the Pod. Its hand leaves a slice each for the volumes, the sandbox, the image and the container.',
  Controls: () => (
    <>
      <Switch setting="cached" item="nginx" label="image cached" />
      <Group label="Volumes">
        <Switch setting="automount" label="token" />
        <Switch setting="dirs" item="scratch" label="emptyDir" />
      </Group>
    </>
  ),
  Drawing,
  goals: [
    {
      text: `Beat ${GOAL_MILLIS} ms with one change.`,
      isMet: (facts) => isFast(facts) && facts.hasDownloaded,
      finding: ({ mountedAfter }) =>
        mountedAfter === undefined ? 'No mount, no wait.' : 'It’s faster, but still waits for a volume.',
      hint(facts) {
        if (facts.mountError) return 'One missing volume holds up everything.';
        if (gapOf(facts) || facts.hasDownloaded) return undefined;
        return isFast(facts)
          ? 'That’s two changes. One is enough.'
          : 'Close. Which part still takes the longest?';
      },
    },
    {
      text: 'Remove the token, but still wait for a volume.',
      isMet: ({ volumes, mountedAfter }) => mountedAfter !== undefined && !volumes.some(isToken),
      finding: 'The kubelet waits for other volumes, too.',
      hint: ({ volumes }) => (volumes.length === 0 ? 'Is it only the token that’s slow?' : undefined),
    },
  ],
};
