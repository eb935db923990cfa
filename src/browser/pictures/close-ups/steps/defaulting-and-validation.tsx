/** Step 8: the Pod is a form with blanks. A limit is copied into an empty request, and the scheduler reserves that much. */
import type { CloseUp } from '../close-up.ts';
import { Switch } from '../kit/controls.tsx';
import { Drawing } from './defaulting-and-validation/drawing.tsx';
import { type Facts, isAboutResources, read } from './defaulting-and-validation/facts.ts';
import { stops } from './defaulting-and-validation/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'gate/fill-and-check.ts',
  read,
  stops,
  ground: 'server',
  description:
    'The Pod is a form with blanks. Its CPU limit is copied into the empty request, and takes up CPUs on a node.',
  Controls: () => (
    <>
      <Switch setting="cpu" item="limit" label="CPU limit" />
      <Switch setting="cpu" item="request" label="CPU request" />
      <Switch setting="memory" item="limit" label="Memory limit" />
      <Switch setting="memory" item="request" label="Memory request" />
    </>
  ),
  Drawing,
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
