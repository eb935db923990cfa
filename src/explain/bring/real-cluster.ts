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
    text: "In a second terminal, in the same folder, serve `mutate` and `validate` as a webhook, and leave it running. Replace `MY_IP` with one of your computer's addresses that the cluster can reach. For a control plane that runs directly on your computer, that's `127.0.0.1`.",
    commands: [
      'npx --no-install one-pod webhook admission.ts --only-namespace one-pod --host MY_IP > webhook.yaml',
    ],
  },
  {
    text: 'Some clusters know your computer by a special name, such as `host.docker.internal` in Docker Desktop, or `host.minikube.internal` in minikube. To use that name, replace `--host MY_IP` with `--host 0.0.0.0 --url https://NAME:9443`. For the extender below, the port is 8888. Other computers can then call your servers, so use a network that you trust.',
    commands: [],
  },
  {
    text: "Once the webhook has logged `listening`, register it in the first terminal. That adds two hooks. Your `mutate` only gets new Pods, but `validate` also checks what other webhooks and later edits do to a Pod. They only get Pods in the namespace `one-pod`, so they can't change or reject the cluster's other Pods. A failed start empties `webhook.yaml`, so if kubectl finds no objects, stop the webhook and start it again.",
    commands: ['kubectl apply -f webhook.yaml'],
  },
  {
    text: 'Next, serve `filter` and `score` as an extender, which is a server that a scheduler asks about nodes. A second kube-scheduler, called `yours`, takes the place of your `schedule`. There are two ways to run that scheduler. If your cluster has no kubelets, as on a bare control plane, run each of these commands in a new terminal. Start the second one once the first has logged `listening`.',
    commands: [
      'npx --no-install one-pod extender scheduler.ts --name yours > config.yaml',
      'kube-scheduler --config config.yaml --secure-port 0',
    ],
  },
  {
    text: "Otherwise, run the scheduler in a Pod. Start the extender in a third terminal, and once it has logged `listening`, run the other two commands in the first. If `kubectl version` shows a server other than 1.36, add `--scheduler-image registry.k8s.io/kube-scheduler:VERSION`. Leave out the version's suffix, so that `v1.31.5+k3s1` becomes `v1.31.5`.",
    commands: [
      'npx --no-install one-pod extender scheduler.ts --name yours --host MY_IP --manifests > scheduler.yaml',
      'kubectl apply -f scheduler.yaml',
      'kubectl -n one-pod-yours rollout status deployment/yours --timeout 5m',
    ],
  },
  {
    text: "Create three Pods. What happens to them depends on your files. Your `mutate` may change each Pod, and your `validate` may reject it. Only redis asks for your scheduler, so your `filter` and `score` only affect its node. Both servers log each call, and the last command shows the Pods' nodes and labels.",
    commands: [
      'kubectl -n one-pod run nginx --image nginx',
      'kubectl -n one-pod run stranger --image nginx --labels team=nobody',
      `kubectl -n one-pod run redis --image redis --labels team=data --overrides '{"spec": {"schedulerName": "yours"}}'`,
      'kubectl -n one-pod wait pod/redis --for condition=PodScheduled --timeout 1m',
      'kubectl -n one-pod get pods -o wide --show-labels',
    ],
  },
  {
    text: "When you're done, remove both hooks, the label and your Pods. The Pods need `--force` if there's no kubelet to confirm that they've stopped.",
    commands: [
      'kubectl delete mutatingwebhookconfiguration,validatingwebhookconfiguration one-pod-admission',
      'kubectl label node MY_NODE disk-',
      'kubectl -n one-pod delete pods --all --force',
      'kubectl delete namespace one-pod',
    ],
  },
  {
    text: 'If you ran the scheduler in a Pod, remove it and its permissions, too.',
    commands: [
      'kubectl delete namespace one-pod-yours',
      'kubectl delete clusterrolebinding one-pod-yours:system:kube-scheduler one-pod-yours:system:volume-scheduler',
      'kubectl -n kube-system delete rolebinding one-pod-yours:extension-apiserver-authentication-reader',
    ],
  },
  {
    text: "Then press Ctrl+C in the other terminals. Everything else is in this folder, including the servers' private key in `.one-pod`.",
    commands: [],
  },
];

export const formatRealClusterReadme = (packageUrl: string): string =>
  [
    '# Run your files on a real cluster',
    ...realClusterInstructions(packageUrl).flatMap(({ text, commands }) =>
      commands.length > 0 ? [text, ['```sh', ...commands, '```'].join('\n')] : [text],
    ),
  ].join('\n\n');
