/** Step 26's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/coming-back/facts.ts';
import { closeUp as current } from '../steps/coming-back.tsx';

const actions = optionsOf('keep', 'delete', 'relabel');

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'life/coming-back.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Switch setting="isPaused" label="pause controller" />
      <Choice setting="first" label="left Pod" options={actions.slice(1)} />
      <Choice setting="second" label="right Pod" options={actions} />
    </>
  ),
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
