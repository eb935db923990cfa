/** Step 2's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice } from '../kit/controls.tsx';
import type { Facts } from '../steps/kubeconfig/facts.ts';
import { closeUp as current } from '../steps/kubeconfig.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'client/which-cluster.ts',
  settings: undefined,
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
