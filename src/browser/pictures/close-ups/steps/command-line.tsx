/** Step 1: the words of the command fly into the blanks of kubectl's template. */

import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf, Switch } from '../kit/controls.tsx';
import { Drawing } from './command-line/drawing.tsx';
import { type Facts, read, subjects } from './command-line/facts.ts';
import { settings } from './command-line/settings.ts';
import { findStopEvents } from './command-line/stop-events.ts';
import { stops } from './command-line/stops.tsx';

const countNginx = ({ lines }: Facts): number => lines.filter(({ text }) => text.includes('nginx')).length;
const hasRunLabel = ({ lines }: Facts): boolean => lines.some(({ text }) => text.trim() === 'run: nginx');
const isCalledNginx = ({ words }: Facts): boolean =>
  words.some(({ role, text }) => role === 'name' && text === 'nginx');

export const closeUp: CloseUp<Facts> = {
  program: 'steps/command-line.ts',
  settings,
  subject: '*run *',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'kubectl',
  description:
    'Words fly from the command into the blanks of a template, which becomes the Pod for the API server.',
  table: ({ words }) => [
    ['Argument', 'Fields that it fills'],
    ...words.map(({ text, paths, extra }) => [
      text,
      paths.join(', ') || (extra ? `none, but it adds ${extra}` : 'none'),
    ]),
  ],
  Controls: () => (
    <>
      <Choice setting="name" label="Name" options={optionsOf('nginx', 'web')} />
      <Choice setting="image" label="Image" options={optionsOf('nginx', 'redis')} />
      <Switch setting="flags" item="--port 80" label="--port" />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ lines, isSent }) => isSent && lines.some(({ path }) => path.includes('.env.')),
  goals: [
    {
      text: 'Make kubectl leave out the label “run: nginx”, without renaming the Pod.',
      idea: 'In the terminal, `kubectl run --help` lists the flags.',
      needsCode: true,
      isMet: (facts) => isCalledNginx(facts) && !hasRunLabel(facts),
      finding: ({ words }) =>
        words.some(({ role }) => role === '--labels')
          ? 'Your labels replace kubectl’s.'
          : 'A Pod doesn’t need that label.',
      hint: (facts) => (isCalledNginx(facts) ? undefined : 'The Pod has to keep its name.'),
    },
    {
      text: 'Change the command so that exactly two lines of the Pod say “nginx”.',
      needsCode: true,
      isMet: (facts) => countNginx(facts) === 2,
      finding: ({ lines }) =>
        lines.some(({ path, text }) => path === 'metadata.name' && text.includes('nginx'))
          ? 'The Pod and its container share a name.'
          : 'Two lines say “nginx”, but the name doesn’t.',
      hint(facts) {
        const count = countNginx(facts);
        if (count === 3) return 'Three lines are left. Which other one can go?';
        return count < 2 ? 'Too few. The name fills several lines.' : undefined;
      },
    },
  ],
};
