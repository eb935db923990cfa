/** What each scene's picture shows, for screen readers. */
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';
import { count, followedKind, list, sentences } from './phrases.ts';

export const worldDescription =
  'A cluster. The API server is in the middle, with etcd behind it, the scheduler and the controllers on one side, and the nodes on the other. Roads carry writes to the API server, and pipes carry copies out. Nothing connects the scheduler to a node.';

const gateWords = {
  authentication: 'who you are',
  authorization: 'what you may do',
  mutation: 'defaults and webhooks',
  validation: 'mistakes',
  policy: 'policies',
} as const;

const pictures: Readonly<Record<SceneKind, (story: Story, scene: StoryScene) => string>> = {
  send: (story) =>
    `A laptop with the ${followedKind(story)} as a sheet of paper. A road leads from it to the API server.`,
  check: ({ passage }) =>
    sentences(
      `Inside the API server are five gates, for ${list(Object.values(gateWords))}.`,
      passage?.webhook && 'Your webhook is attached to the third.',
      passage?.storedAt === undefined
        ? `The sheet is stopped at the gate for ${gateWords[passage?.gates.find(({ outcome }) => outcome === 'rejected')?.name ?? 'validation']}.`
        : 'The sheet passes them all.',
    ),
  store: ({ etcd }) => `The sheet moves on to etcd, drawn as ${count(etcd.length, 'disk')}, and stays there.`,
  watch: ({ owners }) =>
    `Pipes lead from the API server to towers with one eye each. A copy of the sheet slides to ${owners.length > 0 ? 'a controller' : 'the scheduler'}.`,
  owners: ({ owners }, { owner = 0 }) =>
    `The tower of the controller for ${owners[owner]?.kind}s. Its road, for a new ${owners[owner]?.makes}, leads through the same five gates.`,
  schedule: ({ nodes }) =>
    `Next to the scheduler is a list of the nodes, with ${nodes.some(({ total }) => total) ? 'stacks of' : 'no'} points. ${nodes
      .map(({ name, refused, total }) => `${name}: ${refused ? 'ruled out' : (total ?? 'not scored')}.`)
      .join(' ')}`,
  bind: ({ pods: [pod] }) =>
    `The stored Pod names ${pod?.node}. The only way to that node is a pipe from the API server to its kubelet.`,
  sandbox: ({ pods: [pod] }) =>
    `Inside ${pod?.node}, the kubelet is next to containerd, which has no eye.${pod?.sandbox.readyAt === undefined ? '' : ' A tray appears for the sandbox, with the pause process in it.'}`,
  image: ({ pods: [pod] }, { state }) =>
    `A registry is outside the cluster.${state === 'done' ? ` The image's layers end up in a stack on ${pod?.node}.` : ''}`,
  process: (_, { state }) =>
    state === 'done'
      ? 'In the sandbox, a ball appears for each process, with a glass wall around it.'
      : 'The sandbox on the node.',
  report: () => "Slips of paper travel on the kubelet's road, through the five gates, to the stored Pod.",
  request: ({ request }) =>
    `A request leaves ${request?.fromNode}${request?.pod ? `, and goes straight to the Pod ${request.pod}` : ''}.`,
};

export const descriptionOf = (story: Story, scene: StoryScene): string =>
  sentences(
    pictures[scene.kind](story, scene),
    scene.state === 'stuck' && `A red mark says: ${story.verdict?.label}.`,
  );
