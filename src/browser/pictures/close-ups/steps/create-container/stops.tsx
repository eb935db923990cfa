/**
 * The CreateContainer picture's stops (keyframes): the image's default command, the Pod's overrides, and the
 * result that containerd writes.
 */
import type { Stop } from '../../close-up.ts';
import type { Facts } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { entrypoint, cmd, command, args, result, configError } = facts;
  if (configError)
    return [
      { name: 'Pod', caption: 'The kubelet collects the container’s settings.' },
      { name: 'Error', caption: 'The kubelet can’t prepare the container.', shows: configError },
    ];
  return [
    {
      name: 'Image',
      caption: `The image says what to run, in ${entrypoint.length > 0 ? 'two parts' : 'CMD alone'}.`,
      shows: [entrypoint, cmd],
    },
    { name: 'Defaults', caption: 'By default, containerd uses the image’s command line.', seconds: 1.6 },
    { name: 'Pod', caption: podCaption(facts), shows: [command, args], seconds: 2.8 },
    { name: 'Written', caption: resultCaption(facts), shows: [result, facts.variables] },
  ];
}

function podCaption({ command, args }: Facts): string {
  if (command.length > 0)
    return args.length > 0
      ? 'command and args replace ENTRYPOINT and CMD.'
      : 'command replaces ENTRYPOINT, and drops CMD, too.';
  return args.length > 0
    ? 'Your args take the place of CMD.'
    : 'Your Pod sets neither command nor args, so the command line stays.';
}

const variablesIn = ({ variables }: Facts): string =>
  variables.length === 1 ? `your variable ${variables[0]}` : `your ${variables.length} variables`;

const setsCommandLine = ({ command, args }: Facts): boolean => command.length + args.length > 0;

function resultCaption(facts: Facts): string {
  const { entrypoint, command, args, variables } = facts;
  if (variables.length > 0 && !setsCommandLine(facts))
    return `containerd will run the image’s command, with ${variablesIn(facts)} in its environment.`;
  if (command.length > 0)
    return `containerd will run your command${args.length > 0 ? ', with your args' : ' alone'}.`;
  if (entrypoint.length === 0)
    return `With no ENTRYPOINT, the program is the first word of ${args.length > 0 ? 'your args' : 'the image’s CMD'}.`;
  return args.length > 0
    ? 'containerd will run the image’s ENTRYPOINT, with your args in place of its CMD.'
    : 'containerd will run the image’s ENTRYPOINT, followed by its CMD.';
}
