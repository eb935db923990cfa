/** Step 4: envelopes go into the API server, and each command gets a list of its requests. */

import type { CloseUp } from '../close-up.ts';
import { Choice, Switch } from '../kit/controls.tsx';
import { Drawing } from './post/drawing.tsx';
import { type Facts, hasDiscovery, read, subjects } from './post/facts.ts';
import { settings } from './post/settings.ts';
import { findStopEvents } from './post/stop-events.ts';
import { stops } from './post/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/post.ts',
  settings,
  subject: '*',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'kubectl',
  description:
    'Envelopes travel from your laptop into the API server. Some replies drop into a box of cards. Below, each command has a list of its requests.',
  table: ({ calls }) => [
    ['Command', 'Requests and replies'],
    ...calls.map(({ line, requests }) => [
      line,
      requests.map(({ method, path, status }) => `${method} ${path}: ${status ?? 'no reply'}`).join(', ') ||
        'none',
    ]),
  ],
  Controls: () => (
    <>
      <Switch setting="emptyCache" label="empty cache" />
      <Choice
        setting="first"
        label="First"
        options={[
          ['run nginx --image nginx', 'run nginx'],
          ['apply -f web.yaml', 'apply'],
        ]}
      />
      <Choice
        setting="second"
        label="Then"
        options={[
          ['run web --image nginx', 'run web'],
          ['run nginx --image nginx', 'run nginx'],
          ['apply -f web.yaml', 'apply'],
        ]}
      />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ calls }) => calls.some(({ line, hasFailed }) => / apply /.test(line) && !hasFailed),
  goals: [
    {
      text: 'Make each of the two commands send only one request.',
      isMet: ({ calls }) => calls.length === 2 && calls.every(({ requestCount }) => requestCount === 1),
      finding: ({ calls }) =>
        calls.every((call) => call.isCached && !hasDiscovery(call))
          ? 'With a full cache, there’s no discovery.'
          : 'Each command sent just one request.',
      hint: ({ calls: [first] }) =>
        first?.requestCount === 1 ? 'The second command still needs more.' : undefined,
    },
    {
      text: 'Make the first command skip discovery, and the second one need it.',
      needsCode: true,
      isMet: ({ calls: [first, second] }) =>
        !!first && !!second && !hasDiscovery(first) && hasDiscovery(second),
      finding: ({ calls }) =>
        calls[1]?.unknownKind
          ? 'An unknown kind triggers discovery.'
          : 'This command asks even with a full cache.',
      hint,
    },
  ],
};

function hint({ calls: [first, second] }: Facts): string | undefined {
  if (!first || !second) return undefined;
  if (hasDiscovery(second)) return 'Both ask. What would spare the first?';
  if (second.requests.some(({ path }) => path.startsWith('/apis/')))
    return 'The cache knows every kind that exists.';
  return first.isCached ? 'What wouldn’t be in the cache?' : undefined;
}
