/** Step 6: each authorizer is a door. A request tries one after another, until one opens. */

import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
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
  ['get pods -n shop --as jane', '-n shop'],
];

const isJanesRead = ({ user, verb, resource }: AccessCheck): boolean =>
  user === 'jane' && verb === 'get' && resource === 'secrets';

const isJanesList = ({ user, verb, resource, namespace }: AccessCheck): boolean =>
  user === 'jane' && verb === 'list' && resource === 'pods' && namespace === 'default';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/authorization.ts',
  settings,
  subject: '*create pods',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'server',
  description:
    'The API server’s gate has a door for each authorizer, and each request tries one door after another. The request is three words: who asks, a verb and a resource. The door RBAC compares them with a binding and its role.',
  table,
  Controls: () => <Choice setting="question" label="Jane tries" options={questions} />,
  Drawing,
  isWarmUpDone: ({ asked: { user, verb, resource } }) =>
    user === 'jane' && verb === 'delete' && resource === 'pods',
  goals: [
    {
      text: 'Jane’s role doesn’t cover Secrets. Get the Secret into a Pod of hers anyway.',
      idea: 'A container in pod.yaml reads it with `envFrom: [{ secretRef: { name: db } }]`.',
      needsCode: true,
      isMet: ({ create, kubelet }) => create?.user === 'jane' && kubelet?.hasSucceeded === true,
      finding: 'The kubelet read it for her. Permission to create Pods gets her the namespace’s Secrets.',
      hint({ create, kubelet }) {
        if (create?.isAllowed === false) return 'Without a Pod, no kubelet needs the Secret.';
        if (create && !create.hasSucceeded)
          return 'The API server didn’t store the Pod. kubectl’s error says why.';
        if (kubelet && !kubelet.hasSucceeded) return 'The kubelet couldn’t get a Secret with that name.';
        if (kubelet) return 'That Pod has the Secret, but Jane didn’t create it.';
        return create?.user === 'jane' ? 'That’s Jane’s Pod, but it doesn’t use the Secret.' : undefined;
      },
    },
    {
      text: 'Switch “Jane tries” to “get secret”, and change your authorizer so that it allows her request.',
      needsCode: true,
      isMet: ({ asked }) => isJanesRead(asked) && asked.isAllowed && deciderOf(asked)?.authorizer === 'Yours',
      finding: 'Your authorizer said yes, so RBAC wasn’t asked.',
      hint({ asked }) {
        if (!isJanesRead(asked)) return undefined;
        return asked.isAllowed
          ? 'Another authorizer allowed that.'
          : 'Your function can also look at the request’s resource and name.';
      },
    },
    {
      text: 'Change Jane’s role so that “kubectl get pods” fails for her, but “kubectl get pod nginx” would still work.',
      needsCode: true,
      isMet: ({ asked, mayGetNginx }) => isJanesList(asked) && asked.closest !== undefined && mayGetNginx,
      finding: 'Without a Pod’s name, “kubectl get” needs the verb list. With a name, it needs get.',
      hint({ asked, mayGetNginx }) {
        if (!isJanesList(asked)) return 'For this goal, Jane’s last command has to be “get pods.”';
        if (asked.isAllowed)
          return mayGetNginx
            ? undefined
            : 'Her command still works. Which three words does the picture match?';
        return asked.closest
          ? 'Her command fails, but she can’t get nginx by its name, either.'
          : 'Your authorizer stopped her, so her role wasn’t checked.';
      },
    },
  ],
};
