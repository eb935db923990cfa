/** Step 19: the image's name is completed, and containerd copies the layers that it lacks from the registry. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
import { formatTotalSize, groupLayers } from './image-pull/contents.ts';
import { Drawing } from './image-pull/drawing.tsx';
import { type Facts, read } from './image-pull/facts.ts';
import { settings } from './image-pull/settings.ts';
import { findStopEvents } from './image-pull/stop-events.ts';
import { stops } from './image-pull/stops.tsx';

const images: readonly ControlOption[] = [
  ['nginx', 'nginx'],
  ['nginx:typo', ':typo'],
  ['private.example.com/library/nginx', 'private'],
];

const isNamedNginx = ({ name }: Facts): boolean =>
  name.some(({ role, text }) => role === 'name' && text === 'nginx');

const isNginx = (facts: Facts): boolean => isNamedNginx(facts) && !facts.isMadeUp;

export const closeUp: CloseUp<Facts> = {
  program: 'steps/image-pull.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'land',
  canBeTall: true,
  description:
    'The image’s name grows to its full length. A question goes from containerd to the registry, and the image’s layers come back to the node one by one. Labels say what’s in them.',
  table: (facts) =>
    facts.waits.length > 0
      ? [['Retry', 'Seconds of waiting'], ...facts.waits.map((seconds, at) => [at + 1, seconds])]
      : [
          ['Layers', 'Size'],
          ...groupLayers(facts).map(({ name, layers }) => [name, formatTotalSize(layers)]),
        ],
  Controls: () => <Choice setting="image" label="image" options={images} />,
  Drawing,
  isWarmUpDone: ({ name }) =>
    name.some(({ role, author }) => role === 'folder' && author === 'you') &&
    name.some(({ role, author }) => role === 'server' && author === 'containerd'),
  goals: [
    {
      text: 'Make the node download nginx from a public registry other than Docker Hub.',
      idea: 'The server `example.com` has a copy, in the same folder.',
      needsCode: true,
      isMet: (facts) =>
        isNginx(facts) &&
        !/(^|\.)docker\.io$|^private\./.test(facts.server) &&
        facts.requests > 0 &&
        !facts.error,
      finding: 'The name’s first part picks the server.',
      hint(facts) {
        const { name, server, error } = facts;
        if (server !== 'docker.io' && error) return 'That’s another registry, but the pull fails.';
        if (server !== 'docker.io')
          return isNamedNginx(facts)
            ? 'That’s another registry, but not the copy. Which folder does nginx’s full name have?'
            : 'That’s another registry, but not nginx.';
        return name.some(({ role, author }) => role !== 'name' && author === 'you') || !isNginx(facts)
          ? 'containerd still asks docker.io. Which part of the full name says so?'
          : undefined;
      },
    },
    {
      text: 'Start nginx without the node sending a single request to a registry.',
      idea: 'The default pull policy depends on the tag, and the program’s first list can put an image on the node.',
      needsCode: true,
      needsWorkingPods: true,
      isMet: (facts) => isNginx(facts) && facts.requests === 0 && !facts.error,
      finding: ({ policy }) => `With ${policy}, the node’s copy is enough.`,
      hint({ requests, policy, error }) {
        if (error) return undefined;
        if (requests === 1) return 'No download, but it still asked. Why?';
        return policy === 'IfNotPresent' ? 'New policy, but the node lacks this tag.' : undefined;
      },
    },
  ],
};
