/** Step 20's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/create-container/facts.ts';
import { closeUp as current } from '../steps/create-container.tsx';

const images = optionsOf('nginx', 'busybox');
const argsOptions: readonly ControlOption[] = [
  [[], 'unset'],
  [['hello'], 'hello'],
  [['echo', 'hello'], 'echo hello'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'node/command-line.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="image" label="image" options={images} />
      <Switch setting="command" item="echo" label="command: echo" />
      <Choice setting="args" label="args" options={argsOptions} />
    </>
  ),
  goals: [
    {
      text: 'Get exactly “echo hello” from args.',
      isMet: ({ command, result }) => command.length === 0 && result.join(' ') === 'echo hello',
      finding: 'With no ENTRYPOINT, args names the program.',
      hint({ command, args, entrypoint }) {
        if (command.length > 0) return 'That uses command. Can args do it alone?';
        if (args.length === 0) return undefined;
        return entrypoint.length > 0
          ? 'The image’s script still comes first.'
          : 'The first word is the program.';
      },
    },
  ],
};
