/** Step 6: each authorizer is a door. A request tries one after another, until one opens. */

import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { Drawing } from './authorization/drawing.tsx';
import { type AccessCheck, deciderOf, type Facts, read, subjects } from './authorization/facts.ts';
import { settings } from './authorization/settings.ts';
import { findStopEvents } from './authorization/stop-events.ts';
import { stops } from './authorization/stops.tsx';
import { table } from './authorization/table.ts';

const questions: readonly ControlOption[] = [
  ['get pods --as jane', 'get pods'],
  ['delete pod nginx --as jane', 'delete pod'],
  ['get secret db --as jane', 'get secret'],
];

const isJanesRead = ({ user, verb, resource }: AccessCheck): boolean =>
  user === 'jane' && verb === 'get' && resource === 'secrets';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/authorization.ts',
  settings,
  subject: '*create pods',
  subjects,
  read,
  stops,
  findStopEvents,
  showsCommandFailures: true,
  ground: 'server',
  description:
    'The API server’s gate has a door for each authorizer, and each request tries one door after another. The request is three words: who asks, a verb and a resource. The door RBAC compares them with a binding and its role.',
  table,
  Controls: () => (
    <>
      <Choice
        setting="creator"
        label="Pod from"
        options={[
          ['', 'you'],
          ['jane', 'Jane'],
        ]}
      />
      <Switch setting="usesSecret" label="uses the Secret" />
      <Choice setting="question" label="Jane tries" options={questions} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ asked: { user, verb, resource } }) =>
    user === 'jane' && verb === 'delete' && resource === 'pods',
  goals: [
    {
      text: 'Jane’s role doesn’t cover Secrets. Get the Secret into a Pod of hers anyway.',
      idea: 'A container reads it with `envFrom: [{ secretRef: { name: db } }]`.',
      isMet: ({ create, kubelet }) => create?.user === 'jane' && kubelet?.isAllowed === true,
      finding: 'The kubelet read it for her. Permission to create Pods gets her the namespace’s Secrets.',
      hint({ create, kubelet }) {
        if (create?.isAllowed === false) return 'Without a Pod, no kubelet needs the Secret.';
        if (kubelet) return 'That Pod has the Secret, but Jane didn’t create it.';
        return create?.user === 'jane' ? 'That’s Jane’s Pod, but it doesn’t use the Secret.' : undefined;
      },
    },
    {
      text: 'Switch “Jane tries” to “get secret”, and change your authorizer so that it allows her request.',
      isMet: ({ asked }) => isJanesRead(asked) && asked.isAllowed && deciderOf(asked)?.authorizer === 'Yours',
      finding: 'Your authorizer said yes, so RBAC wasn’t asked.',
      hint({ asked }) {
        if (!isJanesRead(asked)) return undefined;
        return asked.isAllowed
          ? 'Another authorizer allowed that.'
          : 'Your function can also look at the request’s resource and name.';
      },
    },
  ],
};
