/**
 * The close-up for testing the reader's Score plugin: step 14's picture, with goals that are checked over 30
 * rounds ("days") of scheduling.
 */
import { isLeanDay } from '../../../../explain/questions/comparison.ts';
import { type ControlOption, Slider } from '../kit/controls.tsx';
import { createDayGoal } from '../steps/scheduling/day/goal.ts';
import { pluginSettings } from '../steps/score/settings.ts';
import { closeUp as lesson } from '../steps/score.tsx';

const weights = [1, 2, 3, 4].map((weight): ControlOption => [weight, `×${weight}`]);

const roomForMl = createDayGoal(
  'Fit all Pods on 27 of 30 days.',
  'every Pod fits',
  ({ pending, waiting }) => pending + waiting === 0,
);

export const closeUp: typeof lesson = {
  ...lesson,
  program: 'workbench/score.ts',
  settings: pluginSettings,
  Controls: () => <Slider setting="yourWeight" label="Weight" options={weights} />,
  goals: [
    {
      ...roomForMl,
      number: 3,
      idea: 'What if the small nodes filled up first?',
    },
    {
      ...createDayGoal(
        'On 27 of 30 days, fit every Pod on four nodes, with each app in two zones.',
        'four nodes are enough and each app has two zones',
        isLeanDay,
      ),
      number: 2,
    },
  ],
};
