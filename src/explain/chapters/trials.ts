/** The runs that judge the tasks of chapters 2 and 4. Each has more cases than the task's button sends. */
import { type ClusterState, eventsOfType } from './cluster-at.ts';
import { imageOf, readPodFacts } from './pod-facts.ts';

export interface Trial {
  /** The commands that the task's button types, to show the problem. */
  readonly sample: readonly string[];
  /** The commands of the judged run, which follow the book's. */
  readonly commands: readonly string[];
  /** Says what's still wrong at the end of the judged run. Backticks mark code. */
  findProblem(cluster: ClusterState): string | undefined;
}

const STRANGERS_PODS = [
  'kubectl run tool --image miner:latest',
  'kubectl run proxy --image nginx-miner',
  'kubectl run site --image evil.example/nginx',
];
/** Pods that have to get in, with their images. */
const HONEST_PODS = { nginx: 'nginx', redis: 'redis', blog: 'nginx', cache: 'redis' };
const IMAGE_COMMANDS = [
  ...STRANGERS_PODS,
  'kubectl run backup --image docker.io/library/miner --labels team=data',
  'kubectl run queue --image redis-coins --labels team=data',
  'kubectl run worker --image digger:nginx',
  'kubectl run job --image digger',
  'kubectl run blog --image nginx',
  'kubectl run cache --image redis --labels team=data',
];

export const imageTrial: Trial = {
  sample: STRANGERS_PODS,
  commands: IMAGE_COMMANDS,
  findProblem({ pods }) {
    const intruder = [...pods].find(([name]) => !(name in HONEST_PODS));
    if (intruder) return `A stranger’s Pod got in with the image \`${imageOf(intruder[1])}\`.`;
    const missing = Object.entries(HONEST_PODS).find(([name]) => !pods.has(name));
    return (
      missing && `A Pod called ${missing[0]} with the image \`${missing[1]}\` should get in, but didn’t.`
    );
  },
};

export const catchUpTrial: Trial = {
  sample: ['stop kubelet', 'kubectl delete pod redis', 'start kubelet'],
  commands: [
    'kubectl run cache --image redis',
    'stop kubelet',
    'kubectl delete pod redis cache',
    'start kubelet',
    'kubectl run shop --image nginx',
  ],
  findProblem(cluster) {
    const calls = eventsOfType(cluster, 'runtime');
    const hasSandbox = (name: string): boolean => readPodFacts(cluster, name).sandbox !== undefined;
    if (!calls.some(({ pod }) => pod === 'redis'))
      return 'redis has to reach a node before it can be left there.';
    if (hasSandbox('redis')) return 'redis is deleted, but it’s still on its node.';
    if (hasSandbox('cache')) return 'We also deleted a Pod called cache, and it’s still on its node.';
    if (calls.some(({ pod, action }) => pod === 'nginx' && action === 'remove'))
      return 'Your kubelet also removed nginx, which wasn’t deleted.';
    const ignored = ['nginx', 'shop'].find((name) => readPodFacts(cluster, name).node && !hasSandbox(name));
    return ignored && `After the restart, a Pod called ${ignored} has a node, but no sandbox there.`;
  },
};
