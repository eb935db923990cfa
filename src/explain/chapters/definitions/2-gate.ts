import { code } from '../../words.ts';
import { eventsOfType } from '../cluster-at.ts';
import { describeAbsence, imageOf, readPodFacts, teamOf } from '../pod-facts.ts';
import { BLOG, CURL, NGINX, REDIS, TAGGED, TYPO } from './commands.ts';
import { type ChapterDefinition, contributionOf, type TaskDefinition } from './definition.ts';
import { happens, isWaiting, sent, writes } from './matchers.ts';

const HELPER = 'kubectl run helper --image miner';

const stopHelper: TaskDefinition = {
  id: 'chapter-2',
  edits: [
    [
      '"`);',
      `"\`);
  if (pod.spec.containers[0].image === 'miner')
    throw new Status('Forbidden', 'no mining here');`,
    ],
  ],
  topic: /miner|helper/i,
  commands: [HELPER],
  shot: 'admission',
  testCommands: [NGINX, REDIS, HELPER, 'kubectl run tool --image miner'],
  findProblem(cluster) {
    const [miner] = [...cluster.pods].findLast(([, pod]) => imageOf(pod) === 'miner') ?? [];
    if (miner) return `${miner} gets in with the image \`miner\`.`;
    const missing = ['nginx', 'redis'].find((name) => !cluster.pods.has(name));
    if (missing) return describeAbsence(cluster, missing);
    return readPodFacts(cluster, 'helper').rejection ? undefined : 'helper isn’t rejected.';
  },
};

const VALIDATE = 'export function validate(pod: Pod): void {';
const ALLOW_TWO_IMAGES = `${VALIDATE}
  for (const { image } of pod.spec.containers)
    if (image !== 'nginx' && image !== 'redis')
      throw new Status('Forbidden', 'unknown image');`;
const STRANGERS_PODS = [
  'kubectl run tool --image miner:latest',
  'kubectl run proxy --image nginx-miner',
  'kubectl run site --image evil.example/nginx',
];
/** The task's rule may allow tags, such as nginx:1.29. */
const isAllowed = (image: string): boolean => /^(nginx|redis)(:|$)/.test(image);
const HONEST_PODS = ['nginx', 'redis', 'blog', 'cache'];

const keepStrangerOut: TaskDefinition = {
  id: 'chapter-2-images',
  edits: [[VALIDATE, ALLOW_TWO_IMAGES]],
  commands: STRANGERS_PODS,
  shot: 'admission',
  testCommands: [
    NGINX,
    REDIS,
    HELPER,
    ...STRANGERS_PODS,
    'kubectl run backup --image docker.io/library/miner --labels team=data',
    'kubectl run queue --image redis-coins --labels team=data',
    'kubectl run worker --image digger:nginx',
    'kubectl run job --image digger',
    BLOG,
    'kubectl run cache --image redis --labels team=data',
  ],
  findProblem(cluster) {
    const arrivals = eventsOfType(cluster, 'sent');
    for (const { pod, image } of arrivals) {
      // `mutate` may replace a stranger's image, or send an honest one through a mirror.
      const stored = imageOf(cluster.pods.get(pod));
      if (stored && !isAllowed(image) && !isAllowed(stored))
        return `${pod} gets in with the image ${code(stored)}.`;
    }
    const missing = arrivals.find(({ pod }) => HONEST_PODS.includes(pod) && !cluster.pods.has(pod));
    if (missing) return describeAbsence(cluster, missing.pod);
    return cluster.pods.has('nginx') ? undefined : describeAbsence(cluster, 'nginx');
  },
};

export const gate: ChapterDefinition<'admission.ts'> = {
  slug: '2-gate',
  teaser: 'It’s checked, and stored.',
  file: 'admission.ts',
  part: 'server',
  shot: 'admission',
  module: { label: 'Read its caller', file: 'cluster/pod-registry.ts' },
  commands: [NGINX, REDIS, 'kubectl run miner --image miner --labels team=nobody', HELPER, CURL],
  opening: {
    commandCount: 4,
    isTrueOf: ({ pods }) =>
      ['miner', 'helper'].every((name) => imageOf(pods.get(name)) === 'miner') &&
      pods.has('nginx') &&
      teamOf(pods.get('nginx')) === undefined &&
      teamOf(pods.get('redis')) === 'data',
  },
  stops: {
    Mutate: { from: sent('nginx'), at: happens('mutated', { pod: 'nginx' }), shot: 'admission' },
    Validate: {
      from: sent('miner'),
      at: happens('rejected', { pod: 'miner', at: 'validate' }),
      shot: 'admission',
    },
    'A gap in the rule': { from: sent('helper'), at: writes('kubectl', 'helper'), shot: 'admission' },
    'So far': {
      at: happens('curl', { result: 'no-address' }),
      isTrueOf: (cluster) => isWaiting(cluster, 'nginx'),
      shot: 'whole',
    },
  },
  guess: {
    edits: [],
    commands: ['kubectl label pod nginx team=nobody --overwrite'],
    plays: [5],
    shot: 'admission',
    judge(cluster) {
      const { stored, rejection } = readPodFacts(cluster, 'nginx');
      if (!stored) return { agrees: false, summary: 'The database has no nginx to relabel.' };
      const team = teamOf(stored);
      return {
        agrees: rejection !== undefined && rejection.at !== 'server',
        summary: `The edit is ${rejection ? 'rejected' : 'accepted'}, and nginx has ${team ? `\`team=${team}\`` : 'no team'}.`,
      };
    },
  },
  tasks: [stopHelper, keepStrangerOut],
  ideas: ['kubectl get pods --show-labels', 'kubectl label pod nginx team=ops --overwrite'],
  probes: [[TAGGED], [TYPO], ['kubectl label pod nginx team=data --overwrite']],
  trip: {
    readContribution({ findRow, findOwnRow }) {
      const [insert, row] = [findRow(writes('kubectl', 'nginx')), findOwnRow(happens('mutated', {}))];
      if (!insert || !row) return contributionOf(insert, 'lets it in as it is');
      return { row, text: `${row.words}, and lets it in`, results: { mutate: row.words } };
    },
    problem: 'no Pod called nginx is stored',
  },
};
