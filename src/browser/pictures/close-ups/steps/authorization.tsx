/** Step 6: each authorizer is a door. A request tries one after another, until one opens. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option } from '../kit/controls.tsx';
import { Drawing } from './authorization/drawing.tsx';
import { type Facts, read, subjects } from './authorization/facts.ts';
import { stops } from './authorization/stops.tsx';

const kubelet = (node: string): Option => [`--as system:node:${node} --as-group system:nodes`, node];

export const closeUp: CloseUp<Facts> = {
  program: 'gate/who-may-read.ts',
  subjects,
  read,
  stops,
  ground: 'server',
  description:
    'A wall has a door for each authorizer, and the Secret is behind it. Each request tries one door after another.',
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
  Drawing,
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
