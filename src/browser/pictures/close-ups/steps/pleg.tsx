/** Step 22: a container dies, the kubelet starts another, and the waits double. A probe can have the same effect. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './pleg/drawing.tsx';
import { type Facts, read } from './pleg/facts.ts';
import { stops } from './pleg/stops.tsx';

const scripts: readonly Option[] = [
  ['nginx; sleep 5; exit 1', 'crashes'],
  ['nginx; sleep 5; exit 0', 'succeeds'],
  ['nginx; sleep 5; nginx -s stop; sleep 1h', 'hangs'],
  ['sleep 20; nginx; sleep 1h', 'loads 20 s'],
];
const policies = ['Always', 'OnFailure', 'Never'].map((policy): Option => [policy, policy]);

const exitsByItself = ({ lives }: Facts): boolean => lives.some(({ exit }) => exit && !exit.wasStopped);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/pleg.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'kubelet',
  description:
    'The kubelet puts one container after another into the Pod. Each one that dies falls onto a time axis, where arches show the waits between them.',
  Controls: () => (
    <>
      <Choice setting="script" label="script" options={scripts} />
      <Choice setting="restartPolicy" label="restart" options={policies} />
      <Switch setting="probe" label="probe" />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Exit for good, without using Never.',
      isMet: (facts) =>
        exitsByItself(facts) && facts.lives.at(-1)?.exit?.code === 0 && facts.restartPolicy === 'OnFailure',
      finding: 'OnFailure lets a success be the end.',
      hint({ lives, restartPolicy }) {
        if (restartPolicy === 'Never') return 'That’s Never. Try the other policy.';
        if (lives[0]?.exit?.code === 0) return 'Always restarts a success, too.';
        return restartPolicy === 'OnFailure' && lives.length > 1 ? 'That exit was a failure.' : undefined;
      },
    },
    {
      text: 'Get CrashLoopBackOff without exiting.',
      isMet: (facts) => !exitsByItself(facts) && facts.lives.some(({ wait }) => wait),
      finding: ({ lives }) =>
        lives.some(({ exit }) => exit?.failedProbe)
          ? 'A failing probe causes restarts, too.'
          : 'The kubelet itself stopped the container.',
      hint(facts) {
        if (exitsByItself(facts)) return facts.probe && 'This script exits by itself.';
        if (facts.lives.length > 1) return 'Each restart helps for a while. When wouldn’t it?';
        return facts.probe ? undefined : 'Nothing ended the container. What could?';
      },
    },
  ],
};
