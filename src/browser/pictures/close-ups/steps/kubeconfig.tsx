/** Step 2: a wire runs from the command through the kubeconfig files, and ends at the cluster that kubectl calls. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Switch } from '../kit/controls.tsx';
import { Drawing } from './kubeconfig/drawing.tsx';
import { type Facts, read, subjects } from './kubeconfig/facts.ts';
import { stops } from './kubeconfig/stops.tsx';

const PROD = '10.0.9.5';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/kubeconfig.ts',
  subject: '*run *',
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
          ['--context test', 'test'],
          ['--context prod', 'prod'],
        ]}
      />
      <Switch setting="uniqueNames" label="unique names" />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Call prod without renaming anything.',
      isMet: ({ host, cluster }) => host === PROD && cluster === 'kubernetes',
      finding: ({ files }) =>
        files.some(({ cluster }) => cluster?.use === 'ignored' && cluster.host !== PROD)
          ? 'The order of the files decides.'
          : 'No other entry overrides prod’s address now.',
      hint: ({ host }) => (host === PROD ? 'That’s prod, but you renamed it.' : undefined),
    },
    {
      text: 'Pick test, but call prod’s server.',
      isMet: ({ context, isMisled, files, host }) =>
        context === 'test' && isMisled && files.some(({ cluster }) => cluster?.host === host),
      finding: 'The mistake works both ways.',
      hint({ context, host }) {
        if (context === 'test') return 'Which cluster entry counts?';
        return host === PROD ? 'You picked prod, though.' : undefined;
      },
    },
  ],
};
