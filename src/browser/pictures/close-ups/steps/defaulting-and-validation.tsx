/** Step 8: the Pod is a form with blanks. A limit is copied into an empty request, and the scheduler reserves that much. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option } from '../kit/controls.tsx';
import { Drawing } from './defaulting-and-validation/drawing.tsx';
import { type Facts, isAboutResources, read, subjects } from './defaulting-and-validation/facts.ts';
import { stops } from './defaulting-and-validation/stops.tsx';

const NONE: Option = ['', 'none'];
const amounts = (...values: string[]): Option[] => values.map((value) => [value, value]);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/defaulting-and-validation.ts',
  subject: 'nginx',
  subjects,
  read,
  stops,
  ground: 'server',
  description:
    'The Pod is a form with blanks. Its CPU limit is copied into the empty request, and takes up CPUs on a node.',
  Controls: () => (
    <>
      <Choice setting="cpuLimit" label="CPU limit" options={amounts('2', '3')} />
      <Choice setting="cpuRequest" label="request" options={[NONE, ...amounts('500m', '3')]} />
      <Choice setting="memoryLimit" label="Memory limit" options={[NONE, ...amounts('1Gi', '1GB')]} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Keep the limit, but reserve half a CPU.',
      isMet: ({ limits, requests, node }) =>
        !!node && (limits.cpu?.value ?? 0) > 0.5 && requests.cpu?.value === 0.5,
      finding: ({ requests }) =>
        requests.cpu?.origin === 'sent'
          ? 'Your own request stays as it is.'
          : 'The scheduler only reserves the request.',
      hint({ limits, requests }) {
        if (!limits.cpu) return 'Now the CPU limit is gone.';
        return requests.cpu?.origin === 'sent' ? 'Half a CPU is 500m.' : undefined;
      },
    },
    {
      text: 'Get the QoS class Guaranteed.',
      isMet: ({ qosClass, mistakes }) => qosClass === 'Guaranteed' && mistakes?.length === 0,
      finding: ({ requests }) =>
        requests.cpu?.origin === 'copied' && requests.memory?.origin === 'copied'
          ? 'Two limits are all it takes.'
          : 'Both requests equal their limits.',
      hint,
    },
  ],
};

function hint({ mistakes = [], limits, requests }: Facts): string | undefined {
  if (mistakes.some(isAboutResources)) return 'What would make the two amounts equal?';
  if (limits.cpu && requests.cpu?.origin === 'sent') return 'Defaulting leaves your own request alone.';
  return limits.memory && !limits.cpu ? 'The CPU needs a limit, too.' : undefined;
}
