import type { Container } from '#engine';

/** What an attacker gains from a violation of the level `baseline`, by PodSecurity's name for the violation. */
const risks: Readonly<Record<string, string>> = {
  'hostPath volumes': 'get at the node’s files, which other Pods may use too',
  'host namespaces': 'spy on the node’s other programs',
  hostPort: 'answer at the node’s own address',
  privileged: 'take over the node',
};

/** What the page says about a change that gets around a fault without repairing it. None of these gives the repair. */
export const nearMisses = {
  unchecked:
    'kubectl connects, but only because it no longer checks who answers. Anyone at that address could pose as the company’s cluster. Find a way to keep the check.',
  otherUser:
    'kubectl connects, but not with the credentials that the company gave you. Yours are enough for this job.',
  impersonation:
    'kubectl asks to act as someone else, which you may not do. Your own account is enough for this job.',
  noPod: '`pod.yaml` has no Pod. Your team is waiting for one called `intranet`.',
  renamed: 'That Pod has another name. Your team is waiting for one called `intranet`.',
  notAPod:
    'A controller would create Pods with other names, and they’d run into the same trouble. Today’s job is one Pod, called `intranet`.',
  otherNamespace:
    'You may not create Pods in that namespace either. You can ask the API server instead of guessing.',
  readOnly: 'You have a role in that namespace, but it doesn’t let you create Pods. Do you have another?',
  root: (container: string) =>
    `The container \`${container}\` would run as root, and the company makes no exceptions to that rule. It has to work as another user.`,
  otherUserId:
    'intranet wouldn’t run as root, but the policy refuses that user, too. Which users does it allow?',
  nodeName:
    'You went around the scheduler, so it never checked whether intranet fits on that node, or is welcome there. Find out why it wouldn’t choose one.',
  reservedNode:
    'intranet has a node, but it’s the data team’s. Their taint is there to keep other Pods off it. Why won’t the scheduler give you another node?',
  controlPlane:
    'intranet has a node, but it’s the control plane’s, whose taint is there to keep apps away. Why won’t the scheduler give you another node?',
  missingFile: ({ container, what, path }: Record<'container' | 'what' | 'path', string>) =>
    `intranet has stopped waiting, but the container \`${container}\` can’t read ${what} in \`${path}\`. Your team’s Pods need that file to reach other sites.`,
  otherVolume:
    'intranet can have the company’s certificates now, but the kubelet is waiting for another volume.',
  noSandbox: (cause: string) =>
    `intranet has its volumes, but it’s still waiting, because its sandbox doesn’t start: \`${cause}\`.`,
  otherImage: ({ name, image }: Container) =>
    `The container \`${name}\` has the image \`${image}\`, which ${image?.startsWith('private.example.com/') ? 'is another program' : 'the company hasn’t checked, so it could contain anything'}. Each container has to run \`private.example.com/library/nginx\`.`,
  noLogin:
    'intranet names a Secret, but the registry still gets no login. Does that Secret exist, and is it meant for this registry?',
  oldLogin: 'The registry gets a login now, but turns it down. Who has one that still works?',
  reachesNode: (reason: string, detail: string) =>
    `intranet reaches into its node: \`${reason} (${detail})\`. Anyone who broke into nginx could ${risks[reason] ?? 'use that to attack the node'}. The PodSecurity level \`baseline\` forbids this, and nginx doesn’t need it.`,
  failingProbe: ({ probe, container }: Record<'probe' | 'container', string>) =>
    `The \`${probe}Probe\` of the container \`${container}\` fails, so ${probe === 'readiness' ? 'no Service would send it requests' : 'the kubelet will keep restarting it'}.`,
  noAnswer:
    'The container doesn’t fail, but nginx doesn’t answer at the Pod’s address. intranet has to serve a page.',
  noPage: (status: string) =>
    `nginx stays up, and answers with \`${status}\`, but no page. intranet has to serve one.`,
} as const;
