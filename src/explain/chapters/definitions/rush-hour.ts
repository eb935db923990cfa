/** Chapter 3's experiment, in which web Pods arrive ahead of redis, and the task that goes with it. */
import { count, formatList } from '../../words.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { lowerFirstWord } from '../describe-moment.ts';
import { readPlaces } from '../places.ts';
import { describeAbsence, formatPoints, readPodFacts } from '../pod-facts.ts';
import { REDIS, SSD_NODE } from './commands.ts';
import { type Experiment, insertBefore, type TaskDefinition } from './definition.ts';

/** With redis, these fill all of the cluster's ten places. */
const TASK_POSITION = 9;

const listWebPods = (length: number): string[] => Array.from({ length }, (_, at) => `web-${at + 1}`);

const listCommands = (position: number): string[] => [
  ...listWebPods(position).map((name) => `kubectl run ${name} --image nginx --labels team=web`),
  REDIS,
];

const findScores = (cluster: ClusterState, name: string) =>
  eventsOfType(cluster, 'scored').findLast(({ pod }) => pod === name)?.scores ?? [];

/** Says where redis has gone, and why. */
function describeRedis(cluster: ClusterState): string {
  const { stored, node } = readPodFacts(cluster, 'redis');
  if (!stored) return describeAbsence(cluster, 'redis');
  const { nodes } = readPlaces(cluster);
  if (!node)
    return `redis is left waiting${nodes.some(({ room }) => room > 0) ? '' : ', because every place is taken'}.`;
  const ssd = nodes.find(({ name }) => name === SSD_NODE);
  const scores = findScores(cluster, 'redis');
  const pointsOf = (name: string): number | undefined => scores.find((each) => each.node === name)?.points;
  const start = node === SSD_NODE ? 'redis gets the SSD' : `redis lands on ${node}`;
  const points = pointsOf(node);
  if (points === undefined || scores.some((each) => (each.points ?? points) > points)) return `${start}.`;
  if (node !== SSD_NODE && pointsOf(SSD_NODE) === undefined)
    return ssd && ssd.room <= 0
      ? `${start}, because ${formatList(ssd.pods.map(({ name }) => name))} got to the SSD first.`
      : `${start}, because \`filter\` rules out the SSD.`;
  const rivals = scores.filter((each) => each.node !== node && each.points !== undefined);
  const rival =
    node === SSD_NODE ? Math.max(...rivals.map((each) => each.points ?? 0)) : (pointsOf(SSD_NODE) ?? 0);
  if (rivals.length === 0) return `${start}, the only node that passes \`filter\`.`;
  if (rival === points) return `${start}, in a tie at ${formatPoints(points)} points.`;
  return `${start}, with ${formatPoints(points)} points against ${node === SSD_NODE ? '' : 'the SSD’s '}${formatPoints(rival)}.`;
}

/** Says which other Pods have no node, or are on a node that's too full. */
function describeOthers(cluster: ClusterState, position: number): string | undefined {
  const missing = listWebPods(position).find((name) => !cluster.pods.has(name));
  if (missing) return describeAbsence(cluster, missing);
  const { nodes, waiting } = readPlaces(cluster);
  const crowded = nodes.find(({ pods, size }) => pods.length > size);
  if (crowded) return `${crowded.name} has ${crowded.pods.length} Pods, but only room for ${crowded.size}.`;
  const names = waiting.map(({ name }) => name).filter((name) => name !== 'redis');
  if (!names[0]) return undefined;
  const start = `${formatList(names, 'and', 2)} ${names.length > 1 ? 'are' : 'is'} left waiting`;
  const scores = findScores(cluster, names[0]);
  const banned = nodes.find(
    ({ name, room }) => room > 0 && scores.some(({ node, points }) => node === name && points === undefined),
  );
  if (!banned) return `${start}.`;
  return `${start} next to a free place, because \`filter\` rules out ${banned.name}. A filter is a rule, and a score is only a preference.`;
}

export const savePlace: TaskDefinition = {
  id: 'chapter-3-rush',
  edits: [
    insertBefore(
      '  return points;\n}',
      `  const isWeb = pod.metadata.labels.team === 'web';
  if (isWeb && node.labels.disk === 'ssd') points -= 50;
`,
    ),
  ],
  commands: [],
  shot: 'scheduler',
  testCommands: listCommands(TASK_POSITION),
  findProblem: (cluster) =>
    describeOthers(cluster, TASK_POSITION) ??
    (readPodFacts(cluster, 'redis').node === SSD_NODE ? undefined : describeRedis(cluster)),
};

export const rushHour: Experiment = {
  title: 'Rush hour',
  label: 'Web Pods that arrive first',
  max: 10,
  listCommands,
  describe(cluster, position) {
    const redis = lowerFirstWord(describeRedis(cluster));
    const start = position > 0 ? `After ${count(position, 'web Pod')}` : 'On a quiet day';
    return [`${start}, ${redis}`, describeOthers(cluster, position)].filter(Boolean).join(' ');
  },
  noteOnWarmUp: (cardRun) =>
    findScores(cardRun, 'redis').length > 0 && readPodFacts(cardRun, 'redis').node !== SSD_NODE
      ? 'On a quiet day, your `score` doesn’t send redis to the SSD yet. “Try it” has that task.'
      : undefined,
  stillPosition: TASK_POSITION,
  task: { id: savePlace.id, position: TASK_POSITION },
};
