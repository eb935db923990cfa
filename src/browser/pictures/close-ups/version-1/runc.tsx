/** Step 21's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf } from '../kit/controls.tsx';
import type { Facts } from '../steps/runc/facts.ts';
import { closeUp as current } from '../steps/runc.tsx';

const images = optionsOf('nginx', 'busybox');
const commands: readonly ControlOption[] = [
  [[], 'unset'],
  [['ngnix'], 'ngnix (typo)'],
  [['sh', '-c', 'bash'], 'sh -c bash'],
  [['bash'], 'bash'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'first-breath/create-and-start.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="image" label="image" options={images} />
      <Choice setting="command" label="command" options={commands} />
    </>
  ),
  goals: [
    {
      text: 'Make runc fail, without a typo.',
      isMet: ({ failure, program }) => failure !== undefined && program !== 'ngnix',
      finding: 'runc only sees the container’s files.',
      hint({ failure, program, exitCode }) {
        if (failure) return 'That’s the typo. Where did runc look for it?';
        if (program === 'sh' && exitCode) return 'runc found sh, so the shell failed instead.';
        return program === 'bash' ? 'This image has bash. Does every image?' : undefined;
      },
    },
  ],
};
