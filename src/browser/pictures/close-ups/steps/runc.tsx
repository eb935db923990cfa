/** Step 21: one process becomes a container, one system call at a time. */

import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
import { listChanges } from './runc/changes.tsx';
import { Drawing } from './runc/drawing.tsx';
import { type Facts, NOT_FOUND, read } from './runc/facts.ts';
import { settings } from './runc/settings.ts';
import { findStopEvents } from './runc/stop-events.ts';
import { stops } from './runc/stops.tsx';

const commands: readonly ControlOption[] = [
  [[], 'unset'],
  [['ngnix'], 'ngnix (typo)'],
  [['tail', '/dev/zero'], 'tail /dev/zero'],
];
const memoryLimits: readonly ControlOption[] = [
  ['', 'none'],
  ['64Mi', '64Mi'],
];

/** Programs that some image has, so their names aren't typos. */
const realPrograms = ['nginx', 'bash', 'curl'];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/runc.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'land',
  canBeTall: true,
  description:
    'A process gets a glass, its cgroup. It moves into the Pod’s trays, and gets a tray for its own Linux namespaces. The image slides under it, and it gives up most of its keys, which are root’s privileges. Then it becomes nginx.',
  table: (facts) => [
    ['Change', 'Before', 'After'],
    ...listChanges(facts).map(([stage, title, before, after]) => [
      title,
      before,
      facts.done.includes(stage) ? after : 'not reached',
    ]),
  ],
  Controls: () => (
    <>
      <Choice setting="command" label="command" options={commands} />
      <Choice setting="memory" label="memory limit" options={memoryLimits} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ memoryLimitBytes }) => memoryLimitBytes === 64 * 2 ** 20,
  goals: [
    {
      text: 'Get the typo “ngnix” past runc, so that the container starts, and only then fails to find it.',
      idea: 'A command goes below `image`, as in `command: [echo, hi]`.',
      needsCode: true,
      isMet: ({ exitCode, hasLoggedTypo }) => exitCode === NOT_FOUND && hasLoggedTypo,
      finding: 'runc only looks for the command’s first word.',
      hint({ failure, program, exitCode }) {
        if (program.includes(' ')) return 'To runc, that’s all one word. Put commas between the words.';
        if (failure?.stage === 'search') return 'runc noticed. Could another program look for it instead?';
        return exitCode === undefined
          ? undefined
          : `runc found ${program}, but the container didn’t end with “ngnix: not found”.`;
      },
    },
    {
      text: 'Make runc create fail with a command that’s spelled correctly.',
      needsCode: true,
      isMet: ({ failure, program }) =>
        failure !== undefined &&
        (failure.stage !== 'search' || realPrograms.includes(program.replace(/.*\//, ''))),
      finding: ({ failure }) =>
        failure?.stage === 'search'
          ? 'runc only searches the container’s $PATH.'
          : 'runc failed while it set up the container.',
      hint({ program, exitCode }) {
        if (program === 'sh' && exitCode) return 'runc found sh, so the shell failed instead.';
        return exitCode === 0 ? `This image has ${program}. Does every image?` : undefined;
      },
    },
  ],
};
