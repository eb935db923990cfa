import { formatList } from '../../words.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { describeLeftBehind, findLeftBehind, readPodFacts } from '../pod-facts.ts';
import { BLOG, CACHE, CURL, DB, GET, NGINX, REDIS, SHOP, TYPO } from './commands.ts';
import { type ChapterDefinition, contributionOf, type TaskDefinition } from './definition.ts';
import { kubeletsBreak } from './kubelets-break.ts';
import { happens, isPlaced, reaches, runtimeDoes, writes } from './matchers.ts';

const DELETE_BLOG = 'kubectl delete pod blog';

/** Says which Pod that wasn't deleted has been removed from its node, or has never got there. */
function findNeglected(cluster: ClusterState): string | undefined {
  for (const name of cluster.pods.keys()) {
    const { node, sandbox, history } = readPodFacts(cluster, name);
    // Compare addresses, because the kubelet may remove a deleted Pod of the same name.
    const first = history.find(runtimeDoes('sandbox', name));
    if (first?.type === 'runtime' && first.contents.sandboxes.at(-1)?.address !== sandbox?.address)
      return `Your kubelet removes ${name}, which wasn’t deleted.`;
    if (node && !sandbox) return `${name} belongs on ${node}, but has no sandbox there.`;
  }
  return undefined;
}

/** Says why a deleted Pod hasn't come to a node and left it again. */
function findUnremoved(cluster: ClusterState, name: string): string | undefined {
  const leftBehind = findLeftBehind(cluster);
  if (leftBehind.length > 0) return describeLeftBehind(cluster, leftBehind);
  const wasPrepared = eventsOfType(cluster, 'runtime').some(({ pod }) => pod === name);
  return wasPrepared ? undefined : `${name} never reaches a node, so there’s nothing to remove.`;
}

const removeBlog: TaskDefinition = {
  id: 'chapter-4',
  edits: [['a sandbox here.', 'a sandbox here.\n  runtime.removePod(pod);']],
  commands: [DELETE_BLOG],
  shot: 'node of blog',
  findProblem: (cluster) => findUnremoved(cluster, 'blog') ?? findNeglected(cluster),
  tests: [
    {
      title: 'with more Pods, one of which gets no container',
      // shop and redis sit between two neighbors with the same images, and db is alone on its node.
      commands: [NGINX, SHOP, REDIS, TYPO, CACHE, DB, BLOG, 'kubectl delete pod shop redis typo db'],
      findProblem: (cluster) => findUnremoved(cluster, 'shop') ?? findNeglected(cluster),
    },
  ],
};

const takeBreak = (...commands: string[]): string[] => ['stop kubelet', ...commands, 'start kubelet'];

const START = 'export async function start({ api, node, runtime }: Kubelet) {';
const CATCH_UP = `${START}
  const pods = await api.list('/pods');
  const uids = pods.map((pod) => pod.metadata.uid);
  for (const { pod } of runtime.listSandboxes())
    if (!uids.includes(pod.metadata.uid))
      runtime.removePod(pod);`;

const catchUp: TaskDefinition = {
  id: 'chapter-4-catch-up',
  edits: [[START, CATCH_UP]],
  commands: takeBreak('kubectl delete pod redis'),
  shot: 'node of redis',
  findProblem: (cluster) => findUnremoved(cluster, 'redis') ?? findNeglected(cluster),
  tests: [
    {
      title: 'with other Pods, and two breaks',
      commands: [
        ...[NGINX, BLOG, ...takeBreak(DELETE_BLOG), SHOP, CACHE, TYPO, DB, REDIS],
        // node-1 keeps some Pods, and gets a new cache. The other nodes lose all of theirs.
        ...takeBreak('kubectl delete pod nginx cache typo redis', CACHE),
      ],
      findProblem: (cluster) => findUnremoved(cluster, 'cache') ?? findNeglected(cluster),
    },
  ],
};

export const node: ChapterDefinition<'sync.ts'> = {
  slug: '4-node',
  teaser: 'The node builds its container.',
  file: 'sync.ts',
  part: 'kubelet',
  shot: 'whole',
  module: { label: 'Read the runtime', file: 'cluster/runtime.ts' },
  commands: [NGINX, REDIS, BLOG, DELETE_BLOG, GET, CURL],
  opening: {
    commandCount: 2,
    isTrueOf: (cluster) => isPlaced(cluster, 'nginx') && cluster.events.some(writes('scheduler', 'nginx')),
  },
  stops: {
    'The selector': { at: reaches('kubelet', 'nginx'), shot: 'whole' },
    'The sandbox': { at: runtimeDoes('sandbox'), shot: 'node of nginx' },
    'The image': { at: runtimeDoes('pull'), shot: 'node of nginx' },
    'The container': { at: runtimeDoes('create'), shot: 'node of nginx' },
    'The report': { at: writes('kubelet', 'nginx'), shot: 'whole' },
    'A deleted Pod': {
      from: runtimeDoes('sandbox', 'blog'),
      at: happens('watched', { pod: 'blog', change: 'DELETED' }),
      isTrueOf: (cluster) => findLeftBehind(cluster).includes('blog'),
      shot: 'node of blog',
    },
    'So far': {
      at: happens('curl', { result: 'refused' }),
      isTrueOf: (cluster) => readPodFacts(cluster, 'nginx').hosts.length === 1,
      shot: 'whole',
    },
  },
  guess: {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: This is a part of sync.ts.
    edits: [['&${mine}', '']],
    commands: [],
    plays: [0, 1],
    askedAt: writes('kubectl', 'nginx'),
    shot: 'whole',
    judge(cluster) {
      const { hosts } = readPodFacts(cluster, 'nginx');
      return {
        agrees: hosts.length === 3,
        summary: `nginx has a sandbox on ${formatList(hosts) || 'no node'}.`,
      };
    },
  },
  tasks: [removeBlog, catchUp],
  experiment: kubeletsBreak,
  ideas: [SHOP, 'kubectl delete pod redis'],
  trip: {
    readContribution: ({ findOwnRow, hosts }) =>
      contributionOf(findOwnRow(runtimeDoes('create')), `builds its container on ${formatList(hosts)}`),
    problem: '`sync.ts` doesn’t build nginx’s container',
  },
};
