/**
 * The picture of a Pod's deletion (step 25). PID 1 gets SIGTERM, and then SIGKILL once the grace period is
 * over. The grace period is drawn as a burning fuse.
 */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, inSeconds, Slider } from '../kit/controls.tsx';
import { Drawing } from './deleting/drawing.tsx';
import { deletedPods, type Facts, formatWholeSeconds, read } from './deleting/facts.ts';
import { settings } from './deleting/settings.ts';
import { findStopEvents } from './deleting/stop-events.ts';
import { stops } from './deleting/stops.tsx';

const handlers: readonly ControlOption[] = [
  ['', 'none'],
  ['exit 0', 'exits'],
  ['sleep 10; exit 0', 'saves first'],
];

const NEVER_STARTED = 'The handler never started. Put “& wait” after the command.';

const PAUSE_MS = 25_000;
const SAVE_MS = 10_000;

export const closeUp: CloseUp<Facts> = {
  program: 'steps/deleting.ts',
  settings,
  subject: 'app',
  subjects: deletedPods,
  read,
  stops,
  findStopEvents,
  runName: 'Your sleeping Pod',
  ground: 'runtime',
  description:
    'A weight, SIGKILL, hangs over a process, and the grace period is its fuse. SIGTERM bounces off a PID 1 that has no handler.',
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
  Drawing,
  isWarmUpDone: ({ stop, exit, killedAt }) => stop?.effect === 'handled' && !!exit && killedAt === undefined,
  goals: [
    {
      text: 'Give the script a handler, and make it end with SIGKILL anyway.',
      idea: "A handler goes in front of the script, as in `trap 'sleep 10; exit 0' TERM;`.",
      isMet: ({ stop, killedAt, trap }) =>
        stop?.effect === 'handled' && killedAt !== undefined && trap !== 'waiting',
      finding(facts) {
        if (facts.trap === 'returned') return 'A handler has to end the script itself.';
        return endsLate(facts)
          ? 'Even a little extra time wasn’t enough.'
          : 'A handler only gets the time that’s left.';
      },
      hint({ stop, trap }) {
        if (trap === 'waiting') return NEVER_STARTED;
        return stop?.effect === 'handled' ? 'It ended in time. What if it had less?' : undefined;
      },
    },
    {
      text: 'Hold SIGTERM back for 25\u00a0seconds, and still give the script time to save its work.',
      isMet: (facts) => isDelayed(facts) && hasSaved(facts),
      finding: (facts) =>
        endsLate(facts)
          ? 'The handler finished just after the grace period.'
          : 'The grace period covered preStop and the handler.',
      hint(facts) {
        const { stop, killedAt, preStop } = facts;
        if (!stop) return undefined;
        if (stop.effect === 'dropped')
          return preStop && stop.at >= 1000 ? 'SIGTERM comes later, but is still ignored.' : undefined;
        if (facts.trap === 'waiting') return NEVER_STARTED;
        if (facts.trap === 'returned') return 'The handler ran, but it didn’t exit.';
        if (killedAt !== undefined)
          return `Saving takes 10\u00a0s, and only ${formatWholeSeconds(killedAt - stop.at)} were left.`;
        return hasSaved(facts)
          ? 'It saved. What could hold SIGTERM back?'
          : 'It stopped, but it didn’t save its work.';
      },
    },
  ],
};

/**
 * Whether the container exited after the grace period. That can happen because the kubelet rounds preStop's
 * time down, and gives a SIGTERM handler at least two seconds.
 */
const endsLate = ({ exit, graceSeconds }: Facts): boolean =>
  Math.round((exit?.at ?? 0) / 1000) > graceSeconds;

const isDelayed = ({ stop }: Facts): boolean => stop !== undefined && stop.at >= PAUSE_MS;

const hasSaved = ({ stop, exit }: Facts): boolean =>
  stop !== undefined && exit?.code === 0 && exit.at - stop.at >= SAVE_MS;
