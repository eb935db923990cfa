/** Step 1's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/command-line/facts.ts';
import { closeUp as current } from '../steps/command-line.tsx';

const countNginx = ({ lines }: Facts): number => lines.filter(({ text }) => text.includes('nginx')).length;

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'client/build-a-pod.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="name" label="Name" options={optionsOf('nginx', 'web')} />
      <Choice setting="image" label="Image" options={optionsOf('nginx', 'redis')} />
      <Switch setting="flags" item="--labels app=shop" label="--labels" />
    </>
  ),
  goals: [
    {
      text: 'Leave “nginx” in exactly two lines.',
      isMet: (facts) => countNginx(facts) === 2,
      finding: 'Your labels replace kubectl’s.',
      hint,
    },
  ],
};

function hint(facts: Facts): string | undefined {
  const count = countNginx(facts);
  if (count === 3) return 'Three lines are left. Which other one can go?';
  return count < 2 ? 'Too few. The name fills several lines.' : undefined;
}
