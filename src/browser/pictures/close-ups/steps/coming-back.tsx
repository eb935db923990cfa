/** Step 26: a control loop. A change comes down the watch, the controller compares, and its write goes back up. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './coming-back/drawing.tsx';
import { type Facts, read, subjects } from './coming-back/facts.ts';
import { stops } from './coming-back/stops.tsx';

const actions: readonly Option[] = ['keep', 'delete', 'relabel'].map((action) => [action, action]);

export const closeUp: CloseUp<Facts> = {
  program: 'life/coming-back.ts',
  subjects,
  read,
  stops,
  ground: 'quiet',
  description:
    'A loop leads from the API server through a pipe, the watch, to a controller, and back along a road for its writes.',
  Controls: () => (
    <>
      <Switch setting="isPaused" label="pause controller" />
      <Choice setting="first" label="left Pod" options={actions.slice(1)} />
      <Choice setting="second" label="right Pod" options={actions} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Make the controller find 0 while an old Pod runs.',
      isMet: (facts) => facts.count?.found.length === 0 && hasRelabeled(facts),
      finding: 'It only counts Pods with the right label.',
      hint(facts) {
        const { count, items, wasStopped } = facts;
        if (count?.found.length === 0)
          return items.some(({ change }) => change) ? 'It finds 0, but no old Pod still runs.' : undefined;
        if (wasStopped) return 'One Pod still counts.';
        return hasRelabeled(facts) ? 'It replaced the left Pod too quickly.' : undefined;
      },
    },
  ],
};

const hasRelabeled = ({ items }: Facts): boolean => items.some(({ change }) => change === 'relabeled');
