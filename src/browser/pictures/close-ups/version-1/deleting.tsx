/** Step 25's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, inSeconds, Slider } from '../kit/controls.tsx';
import { deletedPods, type Facts, formatWholeSeconds } from '../steps/deleting/facts.ts';
import { closeUp as current } from '../steps/deleting.tsx';

const handlers: readonly ControlOption[] = [
  ['', 'none'],
  ['exit 0', 'exits'],
  ['sleep 10; exit 0', 'saves first'],
];

const PAUSE_MS = 25_000;
const SAVE_MS = 10_000;

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'life/delete-a-pod.ts',
  settings: undefined,
  subjects: deletedPods,
  Controls: () => (
    <>
      <Choice setting="handler" label="handler" options={handlers} />
      <Slider setting="preStopSeconds" label="preStop" options={inSeconds(0, 5, 10, 15, 20, 25, 30, 35)} />
      <Slider
        setting="graceSeconds"
        label="grace"
        options={inSeconds(5, 10, 15, 20, 25, 30, 35, 40, 45, 50)}
      />
    </>
  ),
  goals: [
    {
      text: 'Delay SIGTERM 25\u00a0s. Lose no work.',
      isMet: (facts) => isDelayed(facts) && hasSaved(facts),
      finding: 'preStop and the handler share one grace period.',
      hint(facts) {
        const { stop, killedAt, preStop } = facts;
        if (!stop) return undefined;
        if (stop.effect === 'dropped')
          return preStop ? 'SIGTERM comes later, but still bounces off.' : undefined;
        if (killedAt !== undefined)
          return `Saving takes 10\u00a0s, and only ${formatWholeSeconds(killedAt - stop.at)} were left.`;
        return hasSaved(facts)
          ? 'It saved. What could hold SIGTERM back?'
          : 'It stopped, but it didn’t save its work.';
      },
    },
  ],
};

const isDelayed = ({ stop }: Facts): boolean => stop !== undefined && stop.at >= PAUSE_MS;

const hasSaved = ({ stop, exit }: Facts): boolean =>
  stop !== undefined && exit?.code === 0 && exit.at - stop.at >= SAVE_MS;
