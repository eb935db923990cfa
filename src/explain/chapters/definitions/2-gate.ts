import type { KubeObject } from '../../../compact/objects.ts';
import { code } from '../../words.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { describeAbsence, imageOf, readPodFacts, teamOf } from '../pod-facts.ts';
import { BLOG, CACHE, DB, NGINX, REDIS, runPod } from './commands.ts';
import { type ChapterDefinition, contributionOf, type TaskDefinition, type TaskTest } from './definition.ts';
import { checkEach, happens, isWaiting, sent, writes } from './matchers.ts';

const HELPER = runPod('helper', 'miner');

const isMiner = (image: string): boolean => image === 'miner';
/** The task's rule may allow tags, such as nginx:1.29. */
const isUnknown = (image: string): boolean => !/^(nginx|redis)(:|$)/.test(image);

/** Says why an honest Pod isn't stored with the team and the image that it named. */
function findMistreated(cluster: ClusterState, name: string): string | undefined {
  // Compare the Pod's first version with its request, because the reader may have relabeled it since.
  const [created] = readPodFacts(cluster, name).history;
  if (created?.type !== 'stored') return describeAbsence(cluster, name);
  const earlier = { ...cluster, events: cluster.events.slice(0, cluster.events.indexOf(created)) };
  const { body, image = '' } = eventsOfType(earlier, 'sent').findLast(({ pod }) => pod === name) ?? {};
  const team = teamOf(body as KubeObject | undefined);
  if (team && team !== teamOf(created.object))
    return `${name} names the ${team} team, but \`mutate\` takes it out of that.`;
  // `mutate` may add a tag or a mirror to the image.
  if (imageOf(created.object)?.includes(image)) return undefined;
  return `${name} asks for the image ${code(image)}, but \`mutate\` replaces that.`;
}

/** Says which Pod gets in with a banned image, or which of the `honest` ones is mistreated. */
function findGap(
  cluster: ClusterState,
  isBanned: (image: string) => boolean,
  honest = ['nginx', 'redis'],
): string | undefined {
  for (const { pod, image } of eventsOfType(cluster, 'sent')) {
    // `mutate` may replace a stranger's image, or send an honest one through a mirror.
    const stored = imageOf(cluster.pods.get(pod));
    if (stored && isUnknown(stored) && (isBanned(image) || isMiner(stored)))
      return `${pod} gets in with the image ${code(stored)}.`;
  }
  return checkEach(honest, (name) => findMistreated(cluster, name));
}

/** The stranger takes turns with the teams, and tries the names that the card's Pods have. */
const TEAMS = [undefined, 'web', 'data'];
const NAMES = ['tool', 'nginx', 'redis', 'miner', 'helper'];

const testGate = (isBanned: (image: string) => boolean, images: readonly string[]): TaskTest => ({
  title: 'with other Pods',
  commands: [
    ...[BLOG, CACHE, DB, runPod('site', 'nginx:latest'), runPod('guest', 'nginx', 'unknown')],
    ...images.map((image, at) => runPod(NAMES[at] ?? `job-${at}`, image, TEAMS[at % TEAMS.length])),
  ],
  findProblem: (cluster) =>
    findGap(cluster, isBanned, ['blog', 'cache', 'db']) ??
    (cluster.pods.has('guest') ? 'guest gets in, although it names the team “unknown”.' : undefined),
});

const stopHelper: TaskDefinition = {
  id: 'chapter-2',
  topic: /miner|helper|nginx|redis/i,
  edits: [
    [
      '"`);',
      `"\`);
  if (pod.spec.containers[0].image === 'miner')
    throw new Status('Forbidden', 'no mining here');`,
    ],
  ],
  commands: [HELPER],
  shot: 'admission',
  findProblem: (cluster) =>
    findGap(cluster, isMiner) ??
    (readPodFacts(cluster, 'helper').rejection ? undefined : 'helper isn’t rejected.'),
  tests: [testGate(isMiner, Array(NAMES.length).fill('miner'))],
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

/** Returns other images whose names are a part of an allowed one, or have it as a part. */
const listLookalikes = (name: string): string[] => [
  ...[name.slice(0, -1), name.slice(1)],
  ...['2', '-coins', '/digger'].map((end) => name + end),
  ...['my', 'evil.example/', 'coins/', 'hub.test/library/', 'digger:'].map((start) => start + name),
];

const keepStrangerOut: TaskDefinition = {
  id: 'chapter-2-images',
  edits: [[VALIDATE, ALLOW_TWO_IMAGES]],
  commands: STRANGERS_PODS,
  shot: 'admission',
  findProblem: (cluster) => findGap(cluster, isUnknown),
  tests: [testGate(isUnknown, [...['nginx', 'redis'].flatMap(listLookalikes), 'miner:latest', 'mongo'])],
};

export const gate: ChapterDefinition<'admission.ts'> = {
  slug: '2-gate',
  teaser: 'It’s checked, and stored.',
  file: 'admission.ts',
  part: 'server',
  shot: 'admission',
  module: { label: 'Read its caller', file: 'cluster/pod-registry.ts' },
  commands: [NGINX, REDIS, 'kubectl run miner --image miner --labels team=nobody', HELPER],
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
      from: sent('nginx'),
      at: writes('kubectl', 'nginx'),
      isTrueOf: (cluster) => isWaiting(cluster, 'nginx'),
      shot: 'admission',
    },
  },
  guess: {
    edits: [],
    commands: ['kubectl label pod nginx team=nobody --overwrite'],
    plays: [4],
    askedAt: writes('kubectl', 'nginx'),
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
  trip: {
    readContribution({ findRow, findOwnRow }) {
      const [insert, row] = [findRow(writes('kubectl', 'nginx')), findOwnRow(happens('mutated', {}))];
      if (!insert || !row) return contributionOf(insert, 'lets it in as it is');
      return { row, text: `${row.words}, and lets it in`, results: { mutate: row.words } };
    },
    problem: 'no Pod called nginx is stored',
  },
};
