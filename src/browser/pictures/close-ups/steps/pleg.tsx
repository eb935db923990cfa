/** Step 22: a container dies, the kubelet starts another, and the waits double. A probe can have the same effect. */

import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, Slider, Switch } from '../kit/controls.tsx';
import { Drawing } from './pleg/drawing.tsx';
import { type Facts, isReplacedWhileAnswering, read } from './pleg/facts.ts';
import { settings } from './pleg/settings.ts';
import { findStopEvents } from './pleg/stop-events.ts';
import { stops } from './pleg/stops.tsx';

const scripts: readonly ControlOption[] = [
  ['', 'runs'],
  ['nginx; sleep 5; exit 1', 'crashes'],
  ['nginx; sleep 5; exit 0', 'ends'],
  ['nginx; sleep 5; nginx -s stop; sleep 1h', 'hangs'],
  ['sleep 20; nginx; sleep 1h', 'loads 20 s'],
];
const policies = optionsOf('Never', 'OnFailure', 'Always');

const exitsByItself = ({ lives }: Facts): boolean => lives.some(({ exit }) => exit && !exit.wasStopped);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/pleg.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'land',
  canBeTall: true,
  description:
    'The kubelet gets a list from containerd, and compares it with the last one. A container that exits leaves an empty place in the sandbox. On a time axis, arches show the waits before each restart.',
  table: ({ reports }) => [
    ['What kubectl shows', 'Ready', 'Restarts'],
    ...reports.slice(-1).map(({ status, ready, restarts }) => [status, ready, restarts]),
  ],
  Controls: () => (
    <>
      <Choice setting="script" label="nginx" options={scripts} />
      <Slider setting="restartPolicy" label="restart" options={policies} />
      <Switch setting="probe" label="liveness" />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ lives }) => lives.some(({ exit }) => exit?.code === 0 && !exit.wasStopped),
  goals: [
    {
      text: 'Let the container finish and stay stopped, without restartPolicy: Never.',
      isMet: (facts) =>
        exitsByItself(facts) &&
        facts.reports.at(-1)?.status === 'Completed' &&
        facts.restartPolicy === 'OnFailure',
      finding: 'With OnFailure, a container that exits with 0 isn’t restarted.',
      hint({ lives, restartPolicy }) {
        if (restartPolicy === 'Never') return 'That’s Never. Try the other policy.';
        if (lives.length > 1 && lives[0]?.exit?.code === 0) return 'Always restarts a success, too.';
        return restartPolicy === 'OnFailure' && lives.length > 1 ? 'That exit was a failure.' : undefined;
      },
    },
    {
      text: 'Turn on “liveness”, and get nginx restarted twice before it has ever answered.',
      isMet: ({ lives, reports }) =>
        lives.filter(({ exit }) => exit?.failedProbe).length >= 2 &&
        (reports.at(-1)?.restarts ?? 0) >= 2 &&
        lives.every(({ answers }) => answers.every(({ works }) => !works)),
      finding: 'A failing probe causes restarts, even if the app is only slow.',
      hint(facts) {
        if (exitsByItself(facts)) return facts.probe && 'This script exits by itself.';
        if (facts.lives.length > 1) return 'Each restart helps for a while. When wouldn’t it?';
        if (facts.probe && facts.lives[0]?.answers.every(({ works }) => works))
          return 'The probe passes. When wouldn’t nginx answer in time?';
        const isSilent = facts.lives[0]?.answers.some(({ works }) => !works);
        return facts.probe || !isSilent ? undefined : 'Nothing ended the container. What could?';
      },
    },
    {
      text: 'Get the kubelet to stop and replace an nginx that works perfectly well.',
      needsCode: true,
      isMet: isReplacedWhileAnswering,
      finding: ({ lives }) =>
        lives[0]?.exit?.failedProbe
          ? 'The kubelet believes the probe, even if the probe is wrong.'
          : 'The kubelet replaced a container that was still answering.',
      hint(facts) {
        const { probe, lives } = facts;
        if (exitsByItself(facts)) return 'This container exits by itself. Let nginx run as usual.';
        if (lives.some(({ answers }) => answers.some(({ works }) => !works)))
          return 'This nginx really fails to answer.';
        if (!probe) return undefined;
        if (probe === 'readiness') return 'This kind of probe never restarts anything.';
        return lives[0]?.failureTimes.length
          ? 'The probe fails, but not often enough for this one-minute run.'
          : 'The probe passes. What exactly does it check?';
      },
    },
  ],
};
