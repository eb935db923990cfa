/** The close-up for testing the reader's mutating webhook: step 7's, with its own controls and goal. */
import { Switch } from '../kit/controls.tsx';
import { oneOf } from '../places/lines.ts';
import { AmbiguousSettingError, mapPlace, type Place, type Places } from '../places/place.ts';
import { sendEachSettings } from '../steps/admission/send-line.ts';
import { MEMORY_LIMIT } from '../steps/mutating-admission/limits-goal.ts';
import { webhookSettings } from '../steps/mutating-admission/settings.ts';
import { closeUp as lesson } from '../steps/mutating-admission.tsx';

const hasWebhook = mapPlace(
  oneOf({ on: 'mutating: [webhook]', off: 'mutating: []' }),
  (name) => name === 'on',
  (isOn) => (isOn ? 'on' : 'off'),
);

const reinvokes: Place = {
  ...webhookSettings['reinvokes'],
  find(text) {
    const setting = webhookSettings['reinvokes']?.find(text);
    if (!setting) throw new AmbiguousSettingError("needs reinvocationPolicy: 'IfNeeded' in your webhook");
    return setting;
  },
};

const places: Places = { ...sendEachSettings, ...webhookSettings, reinvokes, hasWebhook };

export const closeUp: typeof lesson = {
  ...lesson,
  program: 'workbench/mutate.ts',
  // The main program is only test setup, so don't switch to its editor tab when a control changes it.
  settings: Object.fromEntries(
    Object.entries(places).map(([name, place]) => [name, { ...place, keepsTab: !place.file }]),
  ),
  Controls: () => (
    <>
      <Switch setting="disabled" item="ServiceAccount" label="ServiceAccount plugin" inverted />
      <Switch setting="hasWebhook" label="webhook" />
      <Switch setting="reinvokes" label="call webhook again" />
    </>
  ),
  goals: [
    {
      text: `Give each container a memory limit of ${MEMORY_LIMIT}, unless it has one.`,
      number: 2,
      isMet: ({ judgments }) => judgments['limits']?.isMet === true,
      finding: 'The init container got a limit too, and the Pod named digest kept its own.',
      hint: ({ judgments }) => judgments['limits']?.hint,
    },
  ],
};
