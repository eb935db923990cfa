/**
 * The close-up for testing the reader's Filter plugin: step 13's picture, with a goal that's checked over 30
 * rounds ("days") of scheduling.
 */
import { isSafeDay } from '../../../../explain/questions/comparison.ts';
import { closeUp as lesson } from '../steps/filter.tsx';
import { createDayGoal } from '../steps/scheduling/day/goal.ts';

export const closeUp: typeof lesson = {
  ...lesson,
  program: 'workbench/filter.ts',
  settings: {},
  Controls: () => null,
  goals: [
    {
      ...createDayGoal(
        'Fit all Pods on 27 of 30 days, with each app in two zones.',
        'every Pod fits and each app has two zones',
        isSafeDay,
      ),
      number: 2,
      idea: 'Can you keep room for ml?',
    },
  ],
};
