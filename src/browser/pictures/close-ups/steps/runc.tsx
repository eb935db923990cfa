/** Step 21: one process becomes a container, one system call at a time. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option } from '../kit/controls.tsx';
import { Drawing } from './runc/drawing.tsx';
import { type Facts, read } from './runc/facts.ts';
import { stops } from './runc/stops.tsx';

const images: readonly Option[] = [
  ['nginx', 'nginx'],
  ['busybox', 'busybox'],
];
const commands: readonly Option[] = [
  [[], 'unset'],
  [['ngnix'], 'ngnix (typo)'],
  [['sh', '-c', 'bash'], 'sh -c bash'],
  [['bash'], 'bash'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'first-breath/create-and-start.ts',
  read,
  stops,
  ground: 'runtime',
  description:
    'A process is put into a glass, its cgroup. The glass stands on the image, in six trays: its Linux namespaces.',
  Controls: () => (
    <>
      <Choice setting="image" label="image" options={images} />
      <Choice setting="command" label="command" options={commands} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Make runc fail, without a typo.',
      isMet: ({ failure, program }) => failure !== undefined && program !== 'ngnix',
      finding: 'runc only looks in the image.',
      hint({ failure, program, exitCode }) {
        if (failure) return 'That’s the typo. Where did runc look for it?';
        if (program === 'sh' && exitCode) return 'runc found sh, so the shell failed instead.';
        return program === 'bash' ? 'This image has bash. Does every image?' : undefined;
      },
    },
  ],
};
