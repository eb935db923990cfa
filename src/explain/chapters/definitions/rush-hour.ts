/** Chapter 3's experiment, in which web Pods arrive ahead of redis, and the task that goes with it. */
import { count, formatList } from '../../words.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { lowerFirstWord } from '../describe-moment.ts';
import { readPlaces } from '../places.ts';
import { describeAbsence, formatPoints, readPodFacts } from '../pod-facts.ts';
import { DB, moveSsdTo, REDIS, runPod } from './commands.ts';
import { type Experiment, insertBefore, type TaskDefinition } from './definition.ts';

/** With redis, these fill all of the cluster's ten places. */
const TASK_POSITION = 9;

const listWebPods = (length: number): string[] => Array.from({ length }, (_, at) => `web-${at + 1}`);

const listCommands = (position: number): string[] => [
  ...listWebPods(position).map((name) => runPod(name, 'nginx', 'web')),
  REDIS,
];

export const findSsd = (cluster: ClusterState): string =>
  readPlaces(cluster).nodes.find(({ disk }) => disk === 'ssd')?.name ?? 'no node';

const findScores = (cluster: ClusterState, name: string) =>
  eventsOfType(cluster, 'scored').findLast(({ pod }) => pod === name)?.scores ?? [];

/** Says where the data team's Pod has gone, and why. */
function describeLatecomer(cluster: ClusterState, pod = 'redis'): string {
  const { stored, node } = readPodFacts(cluster, pod);
  if (!stored) return describeAbsence(cluster, pod);
  const { nodes } = readPlaces(cluster);
  if (!node)
    return `${pod} is left waiting${nodes.some(({ room }) => room > 0) ? '' : ', because every place is taken'}.`;
  const ssdNode = findSsd(cluster);
  const ssd = nodes.find(({ name }) => name === ssdNode);
  const scores = findScores(cluster, pod);
  const pointsOf = (name: string): number | undefined => scores.find((each) => each.node === name)?.points;
  const start = node === ssdNode ? `${pod} gets the SSD` : `${pod} lands on ${node}`;
  const points = pointsOf(node);
  if (points === undefined || scores.some((each) => (each.points ?? points) > points)) return `${start}.`;
  if (node !== ssdNode && pointsOf(ssdNode) === undefined)
    return ssd && ssd.room <= 0
      ? `${start}, because ${formatList(ssd.pods.map(({ name }) => name))} got to the SSD first.`
      : `${start}, because \`filter\` rules out the SSD.`;
  const rivals = scores.filter((each) => each.node !== node && each.points !== undefined);
  const rival =
    node === ssdNode ? Math.max(...rivals.map((each) => each.points ?? 0)) : (pointsOf(ssdNode) ?? 0);
  if (rivals.length === 0) return `${start}, the only node that passes \`filter\`.`;
  if (rival === points) return `${start}, in a tie at ${formatPoints(points)} points.`;
  return `${start}, with ${formatPoints(points)} points against ${node === ssdNode ? '' : 'the SSD’s '}${formatPoints(rival)}.`;
}

export function describeCrowding(cluster: ClusterState): string | undefined {
  const crowded = readPlaces(cluster).nodes.find(({ pods, size }) => pods.length > size);
  return crowded && `${crowded.name} has ${crowded.pods.length} Pods, but only room for ${crowded.size}.`;
}

/** Says which of the web team's Pods have no node, or which node is too full. */
function describeOthers(cluster: ClusterState, webPods: readonly string[]): string | undefined {
  const missing = webPods.find((name) => !cluster.pods.has(name));
  const problem = missing ? describeAbsence(cluster, missing) : describeCrowding(cluster);
  if (problem) return problem;
  const { nodes, waiting } = readPlaces(cluster);
  const names = waiting.map(({ name }) => name).filter((name) => webPods.includes(name));
  if (!names[0]) return undefined;
  const start = `${formatList(names, 'and', 2)} ${names.length > 1 ? 'are' : 'is'} left waiting`;
  const scores = findScores(cluster, names[0]);
  const banned = nodes.find(
    ({ name, room }) => room > 0 && scores.some(({ node, points }) => node === name && points === undefined),
  );
  if (!banned) return `${start}.`;
  return `${start} next to a free place, because \`filter\` rules out ${banned.name}. A filter is a rule, and a score is only a preference.`;
}

const judgeRush = (webPods: readonly string[], latecomer: string) => (cluster: ClusterState) =>
  describeOthers(cluster, webPods) ??
  (readPodFacts(cluster, latecomer).node === findSsd(cluster)
    ? undefined
    : describeLatecomer(cluster, latecomer));

const findProblem = judgeRush(listWebPods(TASK_POSITION), 'redis');
/** With db, these fill node-1 and node-2. */
const OTHER_WEB_PODS = ['blog', 'shop', 'wiki', 'docs', 'mail', 'chat'];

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
  findProblem,
  tests: [
    { title: 'at rush hour', commands: listCommands(TASK_POSITION), findProblem },
    {
      title: 'with other Pods, two nodes, and the SSD in node-1',
      commands: [
        'kubectl delete node node-3',
        ...moveSsdTo('node-1'),
        ...OTHER_WEB_PODS.map((name) => runPod(name, 'redis', 'web')),
        DB,
      ],
      findProblem: judgeRush(OTHER_WEB_PODS, 'db'),
    },
  ],
};

export const rushHour: Experiment = {
  title: 'Rush hour',
  label: 'Web Pods that arrive first',
  max: 10,
  listCommands,
  describe(cluster, position) {
    const redis = lowerFirstWord(describeLatecomer(cluster));
    const start = position > 0 ? `After ${count(position, 'web Pod')}` : 'On a quiet day';
    return [`${start}, ${redis}`, describeOthers(cluster, listWebPods(position))].filter(Boolean).join(' ');
  },
  noteOnWarmUp: (cardRun) =>
    findScores(cardRun, 'redis').length > 0 && readPodFacts(cardRun, 'redis').node !== findSsd(cardRun)
      ? 'On a quiet day, your `score` doesn’t send redis to the SSD yet. “Try it” has that task.'
      : undefined,
  stillPosition: TASK_POSITION,
  task: { id: savePlace.id, position: TASK_POSITION },
};
