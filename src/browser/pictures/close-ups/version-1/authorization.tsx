/** Step 6's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
import type { Facts } from '../steps/authorization/facts.ts';
import { closeUp as current } from '../steps/authorization.tsx';

const kubelet = (node: string): ControlOption => [`--as system:node:${node} --as-group system:nodes`, node];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'gate/who-may-read.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice
        setting="rule"
        label="Jane may"
        options={[
          ['--verb create --resource pods', 'create pods'],
          ['--verb get --resource secrets', 'get secrets'],
        ]}
      />
      <Choice
        setting="asker"
        label="Ask as"
        options={[['--as jane', 'jane'], kubelet('node-1'), kubelet('node-2'), ['', 'admin']]}
      />
    </>
  ),
  goals: [
    {
      text: 'Get node-1’s kubelet refused.',
      isMet: ({ asked: { node, resource, isAllowed } }) =>
        node === 'node-1' && resource === 'secrets' && !isAllowed,
      finding: 'A node’s access comes from its Pods.',
      hint,
    },
  ],
};

function hint({ asked: { node, isAllowed }, create }: Facts): string | undefined {
  if (node === 'node-1') return 'Why does node-1 need the Secret?';
  if (node !== undefined && !isAllowed) return 'What does node-1 have that node-2 lacks?';
  return create?.isAllowed === false ? 'No Pod now. Who else does that affect?' : undefined;
}
