/** Step 11's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/created/facts.ts';
import { closeUp as current } from '../steps/created.tsx';

const requests: readonly ControlOption[] = [
  ['plain', 'plain'],
  ['typo', 'bad image'],
  ['dryRun', 'dry run'],
  ['node', 'with nodeName'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'gate/only-a-record.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="request" label="Pod" options={requests} />
      <Switch setting="stopped" item="kube-scheduler" label="scheduler" inverted />
      <Switch setting="stopped" item="kubelet/node-1" label="kubelet" inverted />
    </>
  ),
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
