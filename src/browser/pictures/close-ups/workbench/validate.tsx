/** The Validate workbench: step 9's table of requests, with its own controls and goal. */
import { Choice, Switch } from '../kit/controls.tsx';
import { sendLine } from '../steps/admission/send-line.ts';
import { ruleSettings } from '../steps/validating-admission/settings.ts';
import { closeUp as lesson, levels } from '../steps/validating-admission.tsx';

export const closeUp: typeof lesson = {
  ...lesson,
  program: 'workbench/validate.ts',
  settings: { ...sendLine, ...ruleSettings },
  Controls: () => (
    <>
      <Switch setting="readsInit" label="second rule" />
      <Choice setting="level" label="PodSecurity" options={levels} />
    </>
  ),
  goals: [
    {
      text: 'On the busy day, reject all privileged Pods, except in kube-system.',
      number: 2,
      isMet: ({ judgments }) => judgments['day']?.isMet === true,
      finding: 'Of the book’s privileged Pods, only the network plugin got in.',
      hint: ({ judgments }) => judgments['day']?.hint,
    },
  ],
};
