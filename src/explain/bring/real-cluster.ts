/** The instructions that run a reader's two files on a real cluster, for the prologue and the download's README. */
import { MIN_NODE_VERSION } from '../../runtime/node-version.ts';

interface Instruction {
  /** A paragraph, with code between backticks. */
  readonly text: string;
  readonly commands: readonly string[];
}

/** @param packageUrl the address of one-pod.tgz in this copy of the book */
export const realClusterInstructions = (packageUrl: string): Instruction[] => [
  {
    text: `You need a test cluster with at least two worker nodes, kubectl, a shell such as bash, and Node.js ${MIN_NODE_VERSION} or later. In the folder with your two files, install the \`one-pod\` command from this copy of the book, which has to be reachable. It isn't in npm's registry, so don't install it by its name.`,
    commands: [
      `npm install --prefix . --allow-remote=all ${packageUrl.startsWith('file:') ? `"${packageUrl}"` : packageUrl}`,
    ],
  },
  {
    text: 'Create a namespace for your Pods, and give one worker node the label `disk=ssd`. Replace `MY_NODE` with a name from `kubectl get nodes`.',
    commands: ['kubectl create namespace one-pod', 'kubectl label node MY_NODE disk=ssd'],
  },
  {
    text: "In a second terminal, in the same folder, serve `mutate` and `validate` as a webhook, and leave it running. Replace `MY_IP` with an address at which the cluster can reach your computer. The webhook only gets new Pods in the namespace `one-pod`, so it can't change or reject the cluster's other Pods.",
    commands: [
      'npx --no-install one-pod webhook admission.ts --only-namespace one-pod --host MY_IP > webhook.yaml',
    ],
  },
  {
    text: "In a third terminal, serve `filter` and `score` as an extender, which is a server that a scheduler asks about nodes. Leave it running, too. A real kube-scheduler takes the place of your `schedule`. If your cluster doesn't run Kubernetes 1.36, add `--scheduler-image registry.k8s.io/kube-scheduler:VERSION`, with the server's version from `kubectl version`.",
    commands: [
      'npx --no-install one-pod extender scheduler.ts --name yours --host MY_IP --manifests > scheduler.yaml',
    ],
  },
  {
    text: 'Once both servers have logged `listening`, go back to the first terminal. Register the webhook, and add a second scheduler called `yours`, which calls the extender.',
    commands: ['kubectl apply -f webhook.yaml -f scheduler.yaml'],
  },
  {
    text: "That scheduler runs in a Pod, so skip the next two commands unless your nodes can't run Pods, as on a bare control plane. In that case, stop the extender, and run each of these in its own terminal.",
    commands: [
      'npx --no-install one-pod extender scheduler.ts --name yours > config.yaml',
      'kube-scheduler --config config.yaml --secure-port 0',
    ],
  },
  {
    text: "Create three Pods. The book's webhook gives nginx the label `team=web`, and rejects stranger. Only redis asks for your scheduler. With chapter 3's warm-up, it goes to the SSD, unless another node has five more free places.",
    commands: [
      'kubectl -n one-pod run nginx --image nginx',
      'kubectl -n one-pod run stranger --image nginx --labels team=nobody',
      `kubectl -n one-pod run redis --image redis --labels team=data --overrides '{"spec": {"schedulerName": "yours"}}'`,
      'kubectl -n one-pod wait pod/redis --for condition=PodScheduled --timeout 5m',
      'kubectl -n one-pod get pods -o wide --show-labels',
    ],
  },
  {
    text: "When you're done, remove the webhook, the scheduler, the label and your Pods. Then press Ctrl+C in the other terminals. Everything else is in this folder, including the servers' private key in `.one-pod`. On a bare control plane, a namespace only goes away once you've deleted its Pods with `--force`.",
    commands: [
      'kubectl delete -f webhook.yaml -f scheduler.yaml',
      'kubectl label node MY_NODE disk-',
      'kubectl delete namespace one-pod',
    ],
  },
];

export const formatRealClusterReadme = (packageUrl: string): string =>
  [
    '# Run your files on a real cluster',
    ...realClusterInstructions(packageUrl).flatMap(({ text, commands }) => [
      text,
      ['```sh', ...commands, '```'].join('\n'),
    ]),
  ].join('\n\n');
