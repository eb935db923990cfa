/** Step 11: kubectl leaves once there's a record. The scheduler and a kubelet each get a copy, act, and write back. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './created/drawing.tsx';
import { type Facts, read } from './created/facts.ts';
import { stops } from './created/stops.tsx';

const requests: readonly Option[] = [
  ['plain', 'plain'],
  ['typo', 'bad image'],
  ['dryRun', 'dry run'],
  ['node', 'with nodeName'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'gate/only-a-record.ts',
  read,
  stops,
  ground: 'quiet',
  description:
    'The API server stands between a laptop, etcd, the scheduler and a kubelet. Pipes carry copies of the Pod out, and roads carry writes back.',
  Controls: () => (
    <>
      <Choice setting="request" label="Pod" options={requests} />
      <Switch setting="stopped" item="kube-scheduler" label="scheduler" inverted />
      <Switch setting="stopped" item="kubelet/node-1" label="kubelet" inverted />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Start nginx with one program off.',
      isMet: ({ isSchedulerStopped, startedAt }) => isSchedulerStopped && startedAt !== undefined,
      finding: 'A kubelet only needs the record.',
      hint: ({ stored, isSchedulerStopped, isKubeletStopped }) => {
        if (isKubeletStopped) return 'Only a kubelet can start containers.';
        return stored && isSchedulerStopped ? 'What would the scheduler have written?' : undefined;
      },
    },
  ],
};
