/** Step 26: a control loop. A change comes down the watch, the controller compares, and its write goes back up. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './coming-back/drawing.tsx';
import { type Facts, isDeleted, read, subjects } from './coming-back/facts.ts';
import { stops } from './coming-back/stops.tsx';

const actions: readonly Option[] = [
  ['get POD', 'keep'],
  ['delete POD', 'delete'],
  ['label POD app=debug --overwrite', 'relabel'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/coming-back.ts',
  subject: 'ReplicaSet web-*',
  subjects,
  read,
  stops,
  ground: 'quiet',
  description:
    'A loop leads from the API server through a pipe, the watch, to a controller, and back along a road for its writes.',
  Controls: () => (
    <>
      <Choice setting="left" label="left" options={actions.slice(1)} />
      <Switch setting="isPaused" label="pause" />
      <Choice setting="right" label="right" options={actions} />
      <Switch setting="isYours" label="built-in" inverted />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Get three Pods, with replicas at 2.',
      isMet: (facts) => facts.count?.wanted === 2 && remainingIn(facts) >= 3,
      finding: 'A Pod that isn’t counted gets replaced.',
      hint: ({ items }) =>
        items.filter(isDeleted).length > 1 ? 'Two again. Could a Pod run, but not count?' : undefined,
    },
    {
      text: 'Make it find 0 while an old Pod runs.',
      isMet: (facts) => facts.count?.found.length === 0 && hasRelabeled(facts),
      finding: 'It only counts Pods with the right label.',
      hint(facts) {
        if (facts.count?.found.length === 0) return 'It finds 0, but no old Pod still runs.';
        if (facts.wasStopped) return 'One Pod still counts.';
        return facts.items.some(({ earlier }) => earlier)
          ? 'It replaced the left Pod too quickly.'
          : undefined;
      },
    },
  ],
};

const hasRelabeled = ({ items }: Facts): boolean =>
  items.some(({ change, earlier }) => (change ?? earlier) === 'relabeled');

const remainingIn = ({ items }: Facts): number =>
  items.filter((item) => !isDeleted(item) && item.write !== 'deleted').length;
