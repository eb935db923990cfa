/** The close-up for testing the reader's validating policy: step 9's, with its own controls and goal. */

import { Choice, Switch } from '../kit/controls.tsx';
import { literal } from '../places/literal.ts';
import type { Place } from '../places/place.ts';
import { sendEachSettings } from '../steps/admission/send-line.ts';
import { ruleSettings } from '../steps/validating-admission/settings.ts';
import { closeUp as lesson, levels } from '../steps/validating-admission.tsx';

/** The PodSecurity level. It's a cluster option here, but step 9's embed also uses this place for its label. */
const level: Place = {
  find: (text) => literal('podSecurity: ').find(text) ?? ruleSettings['level']?.find(text),
};

const hasWebhook: Place = { ...literal('const hasWebhook = '), keepsTab: true, isSample: true };

export const closeUp: typeof lesson = {
  ...lesson,
  program: 'workbench/validate.ts',
  settings: { ...sendEachSettings, ...ruleSettings, level, hasWebhook },
  Controls: () => (
    <>
      <Switch setting="readsInit" label="second rule" />
      <Switch setting="hasWebhook" label="webhook" />
      <Choice setting="level" label="PodSecurity" options={levels} />
    </>
  ),
  goals: [
    {
      text: 'Reject all privileged Pods, except in kube-system.',
      number: 2,
      isMet: ({ judgments }) => judgments['day']?.isMet === true,
      finding: 'Of the book’s privileged Pods, only the network plugin got in.',
      hint: ({ judgments }) => judgments['day']?.hint,
    },
  ],
};
