/** What each scene's picture shows, for screen readers. */
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';
import { count, followedKind, joinSentences, list } from './phrases.ts';

export const worldDescription =
  'A cluster. The API server is in the middle, with etcd behind it, the scheduler and the controllers on one side, and the nodes on the other. Roads carry writes to the API server, and pipes carry copies out. Nothing connects the scheduler to a node.';

const gateLabels = {
  authentication: 'who you are',
  authorization: 'what you may do',
  mutation: 'defaults and webhooks',
  validation: 'mistakes',
  policy: 'policies',
} as const;

const pictureDescribers: Readonly<Record<SceneKind, (story: Story, scene: StoryScene) => string>> = {
  send: (story) =>
    `A laptop with the ${followedKind(story)} as a sheet of paper. A road leads from it to the API server.`,
  check: ({ passage }) =>
    joinSentences(
      `Inside the API server are five checks, drawn as gates: for ${list(Object.values(gateLabels))}.`,
      passage?.webhook && 'Your webhook is attached to the third.',
      passage?.storedAt === undefined
        ? `The object fails the check for ${gateLabels[passage?.gates.find(({ outcome }) => outcome === 'rejected')?.name ?? 'validation']}.`
        : 'The object passes them all.',
    ),
  store: ({ etcd }) =>
    `The object moves on to etcd, which has ${count(etcd.length, 'member')}, and stays there.`,
  watch: ({ owners }) =>
    `Watches, drawn as pipes, lead from the API server to the scheduler, the controllers and the kubelets. A copy of the object goes to ${owners.length > 0 ? 'a controller' : 'the scheduler'}.`,
  owners: ({ owners }, { owner = 0 }) =>
    `The controller for ${owners[owner]?.kind}s. A new ${owners[owner]?.makes} has to pass the API server's five checks.`,
  schedule: ({ nodes }) =>
    `Next to the scheduler is a list of the nodes, with ${nodes.some(({ total }) => total) ? 'stacks of' : 'no'} points. ${nodes
      .map(({ name, refused, total }) => `${name}: ${refused ? 'ruled out' : (total ?? 'not scored')}.`)
      .join(' ')}`,
  bind: ({ pods: [pod] }) =>
    `The stored Pod names ${pod?.node}. The only way to that node is its kubelet's watch on the API server.`,
  sandbox: ({ pods: [pod] }) =>
    `Inside ${pod?.node}, the kubelet is next to containerd.${pod?.sandbox.readyAt === undefined ? '' : ' The sandbox appears, with the pause process in it.'}`,
  image: ({ pods: [pod] }, { state }) =>
    `A registry is outside the cluster.${state === 'done' ? ` The image's layers end up in a stack on ${pod?.node}.` : ''}`,
  process: (_, { state }) =>
    state === 'done'
      ? 'In the sandbox, each process appears as a ball, inside its cgroup and its namespaces.'
      : 'The sandbox on the node.',
  report: () => "The kubelet's status updates go through the API server to the stored Pod.",
  request: ({ request }) =>
    `A request leaves ${request?.fromNode}${request?.pod ? `, and goes straight to the Pod ${request.pod}` : ''}.`,
};

export const describePicture = (story: Story, scene: StoryScene): string =>
  joinSentences(
    pictureDescribers[scene.kind](story, scene),
    scene.state === 'stuck' && `A red mark says: ${story.verdict?.label}.`,
  );
