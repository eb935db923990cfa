/** Step 6: each authorizer is a door. A request tries one after another, until one opens. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option } from '../kit/controls.tsx';
import { Drawing } from './authorization/drawing.tsx';
import { type Facts, read, subjects } from './authorization/facts.ts';
import { stops } from './authorization/stops.tsx';

const nodes = ['node-1', 'node-2'].map((name): Option => [name, name]);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/authorization.ts',
  subject: '*create pods',
  subjects,
  read,
  stops,
  ground: 'server',
  description:
    'The API server’s gate has a door for each authorizer, and the Secret is behind it. Each request tries one door after another.',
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
      <Choice setting="nodeName" label="Pod on" options={nodes} />
      <Choice
        setting="asker"
        label="Ask as"
        options={[
          ['--as jane', 'jane'],
          ['--as system:node:node-1 --as-group system:nodes', 'node-1'],
        ]}
      />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Let node-2’s kubelet read the Secret.',
      isMet: ({ asked, kubelet }) =>
        [asked, kubelet].some(
          (each) => each?.node === 'node-2' && each.resource === 'secrets' && each.isAllowed,
        ),
      finding: ({ kubelet }) =>
        kubelet?.node === 'node-2' ? 'The Secret follows the Pod.' : 'node-2 may read it now.',
      hint: ({ create }) => (create?.isAllowed === false ? 'Without a Pod, no kubelet needs it.' : undefined),
    },
    {
      text: 'Get node-1’s kubelet refused.',
      isMet: ({ asked: { node, resource, isAllowed } }) =>
        node === 'node-1' && resource === 'secrets' && !isAllowed,
      finding: ({ asked: { verb } }) =>
        verb === 'get' ? 'A kubelet only gets its Pods’ Secrets.' : `node-1’s ${verb} request was refused.`,
      hint,
    },
  ],
};

function hint({ asked: { node }, kubelet }: Facts): string | undefined {
  if (node === 'node-1') return 'Why does node-1 need the Secret?';
  return kubelet?.node === 'node-1' ? undefined : 'Now let node-1 ask.';
}
