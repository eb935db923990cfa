/** Step 8's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Switch } from '../kit/controls.tsx';
import { type Facts, isAboutResources } from '../steps/defaulting-and-validation/facts.ts';
import { closeUp as current } from '../steps/defaulting-and-validation.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'gate/fill-and-check.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Switch setting="cpu" item="limit" label="CPU limit" />
      <Switch setting="cpu" item="request" label="CPU request" />
      <Switch setting="memory" item="limit" label="Memory limit" />
      <Switch setting="memory" item="request" label="Memory request" />
    </>
  ),
  goals: [
    {
      text: 'Get the QoS class Guaranteed.',
      isMet: ({ qosClass, mistakes }) => qosClass === 'Guaranteed' && mistakes?.length === 0,
      finding: 'Two limits are all it takes.',
      hint,
    },
  ],
};

function hint({ mistakes = [], limits, requests }: Facts): string | undefined {
  if (mistakes.some(isAboutResources)) return 'What would make the two amounts equal?';
  if (limits.cpu && requests.cpu?.origin === 'sent') return 'Defaulting leaves your own request alone.';
  return limits.cpu && !requests.memory ? 'Memory needs a limit and a request, too.' : undefined;
}
