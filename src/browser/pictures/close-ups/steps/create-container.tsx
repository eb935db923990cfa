/** Step 20: containerd has two slots for the command line. The image fills them, unless the Pod does. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { Drawing } from './create-container/drawing.tsx';
import { type Facts, read } from './create-container/facts.ts';
import { settings } from './create-container/settings.ts';
import { findStopEvents } from './create-container/stop-events.ts';
import { stops } from './create-container/stops.tsx';

const argsOptions: readonly ControlOption[] = [
  [[], 'unset'],
  [['nginx', '-v'], 'nginx -v'],
];

/** Whether this is the container's whole command line. The program may have a path, as in `/bin/echo`. */
const runs = ({ result: [path = '', ...rest] }: Facts, program: string, argument: string): boolean =>
  path.split('/').at(-1) === program && rest.join(' ') === argument;
const saysHello = (facts: Facts): boolean => runs(facts, 'echo', 'hello');

export const closeUp: CloseUp<Facts> = {
  program: 'steps/create-container.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'land',
  description:
    'Each word of the command line is a chip. The image’s chips drop into two slots, the Pod’s chips knock them out, and containerd prints what’s left into the container’s description.',
  table: ({ entrypoint, cmd, command, args, result, configError }) =>
    configError
      ? undefined
      : [
          ['Field', 'Value'],
          ...Object.entries({
            'The image’s ENTRYPOINT': entrypoint,
            'The image’s CMD': cmd,
            'The Pod’s command': command,
            'The Pod’s args': args,
            'The description': result,
          }).map(([field, words]) => [field, words.join(' ') || 'not set']),
        ],
  Controls: () => (
    <>
      <Switch setting="command" item="echo" label="command: echo" />
      <Choice setting="args" label="args" options={argsOptions} />
    </>
  ),
  Drawing,
  isWarmUpDone: (facts) => runs(facts, 'nginx', '-v'),
  goals: [
    {
      text: 'Make the container’s whole command line “echo hello”.',
      needsCode: true,
      isMet: saysHello,
      finding: 'The first word is the program.',
      hint({ command, entrypoint, result }) {
        if (result[0]?.includes(' ')) return 'Give each word its own string.';
        if (command.length > 0) return 'Your args come after your command.';
        if (!result.includes('hello')) return undefined;
        return entrypoint.length > 0 ? 'The image’s script still comes first.' : 'Which word is the program?';
      },
    },
    {
      text: 'Get the command line “echo hello” without setting command.',
      idea: 'Other images, such as `busybox`, start in other ways.',
      needsCode: true,
      isMet: (facts) => facts.command.length === 0 && saysHello(facts),
      finding: 'With no ENTRYPOINT, args names the program.',
      hint({ command, entrypoint, result }) {
        if (command.length > 0) return 'That uses command. Can args do it alone?';
        if (!result.includes('hello')) return undefined;
        return entrypoint.length > 0 ? 'The image’s script still comes first.' : 'Which word is the program?';
      },
    },
  ],
};
