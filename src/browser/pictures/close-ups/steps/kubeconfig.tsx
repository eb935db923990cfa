/** Step 2: a wire runs from the command through the kubeconfig files, and ends at the cluster that kubectl calls. */
import type { CloseUp } from '../close-up.ts';
import { Choice } from '../kit/controls.tsx';
import { Drawing } from './kubeconfig/drawing.tsx';
import { type Facts, read, subjects } from './kubeconfig/facts.ts';
import { stops } from './kubeconfig/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'client/which-cluster.ts',
  subjects,
  read,
  stops,
  ground: 'kubectl',
  description:
    'The kubeconfig files lie side by side. A wire runs from the command to a context, to a cluster’s entry, and to that cluster.',
  Controls: () => (
    <>
      <Choice
        setting="KUBECONFIG"
        label="First file"
        options={[
          ['~/.kube/config:prod.conf', '~/.kube/config'],
          ['prod.conf:~/.kube/config', 'prod.conf'],
        ]}
      />
      <Choice
        setting="flag"
        label="--context"
        options={[
          ['', 'none'],
          ['--context test', 'test'],
          ['--context prod', 'prod'],
        ]}
      />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Pick test, but call prod’s server.',
      isMet: ({ context, isMisled }) => context === 'test' && isMisled,
      finding: 'The first file’s cluster wins.',
      hint,
    },
  ],
};

function hint({ context, isMisled, hasContextFlag }: Facts): string | undefined {
  if (isMisled) return 'That’s the same mistake in reverse.';
  if (context === 'prod') return 'That calls prod, but with the context prod.';
  return hasContextFlag ? 'What decides which cluster entry counts?' : undefined;
}
