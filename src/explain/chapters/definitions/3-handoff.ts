import type { KubeObject } from '../../../compact/objects.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { describeAbsence, formatPoints, readPodFacts, statusOf, teamOf } from '../pod-facts.ts';
import { BLOG, CACHE, CURL, DB, GET, moveSsdTo, NGINX, REDIS, runPod, SHOP } from './commands.ts';
import { type ChapterDefinition, contributionOf, insertBefore, type TaskDefinition } from './definition.ts';
import { checkEach, happens, isPlaced, isWaiting, reaches, writes } from './matchers.ts';
import { describeCrowding, findSsd, rushHour, savePlace } from './rush-hour.ts';

/** Says where a Pod went in place of the SSD, and how the SSD's node scored. */
function findMissedSsd(cluster: ClusterState, name: string): string | undefined {
  const { stored, node } = readPodFacts(cluster, name);
  if (!stored) return describeAbsence(cluster, name);
  const scores = eventsOfType(cluster, 'scored').find(({ pod }) => pod === name)?.scores;
  if (!scores) return node ? `${name} goes to ${node} without being scored.` : `${name} gets no node.`;
  const ssd = findSsd(cluster);
  if (node === ssd) return undefined;
  const [points, chosen] = [ssd, node].map((each) => scores.find((score) => score.node === each)?.points);
  const fate = node ? `${name} goes to ${node}` : `${name} gets no node`;
  if (points === undefined) return `${fate}. \`filter\` rules out ${ssd}, which has the SSD.`;
  const rival = chosen === undefined ? '' : ` with ${formatPoints(chosen)} points`;
  return `${fate}${rival}. ${ssd}, which has the SSD, gets ${formatPoints(points)}${rival ? '' : ' points'}.`;
}

/** Says what's wrong with a Pod that needs a node, but has no claim to the SSD. */
function findMisplaced(cluster: ClusterState, name: string): string | undefined {
  const { stored, node } = readPodFacts(cluster, name);
  if (!stored) return describeAbsence(cluster, name);
  if (!node) return `${name} gets no node.`;
  return node === findSsd(cluster)
    ? `${name} gets the SSD, too, although it isn’t the data team’s Pod.`
    : undefined;
}

function findWrongTeam(cluster: ClusterState, name: string, team: string): string | undefined {
  const stored = cluster.pods.get(name);
  if (!stored) return describeAbsence(cluster, name);
  if (teamOf(stored) === team) return undefined;
  return team === 'data'
    ? `${name} names no team, but \`mutate\` doesn’t put it in the data team.`
    : `${name} names the ${team} team, but \`mutate\` takes it out of that.`;
}

const isMadeData = (cluster: ClusterState): boolean =>
  teamOf(cluster.pods.get('nginx')) === 'data' &&
  eventsOfType(cluster, 'mutated').some(({ pod }) => pod === 'nginx');

const sendRedisToSsd: TaskDefinition = {
  id: 'chapter-3',
  topic: /disk|team|redis|node-2/i,
  edits: [
    insertBefore(
      '\n  return points',
      `
  const isData = pod.metadata.labels.team === 'data';
  if (isData && node.labels.disk === 'ssd') points += 50;`,
    ),
  ],
  commands: [REDIS],
  shot: 'scheduler',
  findProblem: (cluster) =>
    findMissedSsd(cluster, 'redis') ??
    (teamOf(cluster.pods.get('nginx')) === 'data' ? undefined : findMisplaced(cluster, 'nginx')),
  tests: [
    {
      title: 'with other Pods, and the SSD in node-3',
      // db and queue need no larger bonus than redis does. The last two Pods don't both fit on the SSD.
      commands: [
        ...moveSsdTo('node-3'),
        CACHE,
        DB,
        ...['queue', 'logs', 'backup'].map((name) => runPod(name, 'redis', 'data')),
      ],
      findProblem: (cluster) =>
        checkEach(['db', 'queue'], (name) => findMissedSsd(cluster, name)) ??
        findMisplaced(cluster, 'cache') ??
        describeCrowding(cluster) ??
        (isWaiting(cluster, 'backup')
          ? 'backup gets no node once the SSD is full, although it should only prefer the SSD.'
          : undefined),
    },
    {
      title: 'with node-1 cordoned and tainted',
      commands: ['kubectl cordon node-1', 'kubectl taint node node-1 old=yes:NoSchedule', SHOP, REDIS],
      findProblem: (cluster) => findMissedSsd(cluster, 'redis'),
    },
    {
      // The rush hour's slider starts here. Without nginx, node-1's lead is larger than on the card.
      title: 'on a quiet day, with redis alone',
      commands: [REDIS],
      findProblem: (cluster) => findMissedSsd(cluster, 'redis'),
    },
  ],
};

const MUTATE = `export function mutate(pod: Pod): void {
  // This is a default, so a Pod's own team wins.
  pod.metadata.labels = { team: 'web', ...pod.metadata.labels };`;

const moveNginx: TaskDefinition = {
  id: 'chapter-3-label',
  file: 'admission.ts',
  edits: [[MUTATE, MUTATE.replace("'web'", "'data'")]],
  commands: [NGINX],
  shot: 'scheduler',
  findProblem(cluster) {
    const [nginx, redis] = ['nginx', 'redis'].map((name) => findMissedSsd(cluster, name));
    if (nginx) return nginx;
    if (!isMadeData(cluster)) return 'nginx has the SSD, but `mutate` hasn’t put it in the data team.';
    return redis && `Your word works, but \`scheduler.ts\` has to send both Pods to the SSD. ${redis}`;
  },
  tests: [
    {
      title: 'with other Pods',
      commands: [BLOG, 'kubectl run queue --image redis --labels app=shop', CACHE],
      findProblem: (cluster) =>
        checkEach(['blog', 'queue'], (name) => findWrongTeam(cluster, name, 'data')) ??
        findWrongTeam(cluster, 'cache', 'web'),
    },
  ],
};

const isOnNode1 = ({ spec }: KubeObject): boolean => spec?.nodeName === 'node-1';

export const handoff: ChapterDefinition<'scheduler.ts'> = {
  slug: '3-handoff',
  teaser: 'It’s given a node.',
  file: 'scheduler.ts',
  part: 'scheduler',
  shot: 'scheduler',
  module: { label: 'Read pickNode', file: 'cluster/pick-node.ts' },
  commands: [NGINX, REDIS, GET, CURL],
  opening: {
    commandCount: 3,
    isTrueOf: (cluster) => isWaiting(cluster, 'nginx') && isWaiting(cluster, 'redis'),
  },
  stops: {
    'The watch': { at: reaches('scheduler', 'nginx'), shot: 'scheduler' },
    'The scores': { at: happens('scored', { pod: 'nginx' }), shot: 'scheduler' },
    'The binding': { at: writes('scheduler', 'nginx', isOnNode1), shot: 'whole' },
    'The idle SSD': {
      from: reaches('scheduler', 'redis'),
      at: writes('scheduler', 'redis', isOnNode1),
      shot: 'scheduler',
    },
    'So far': {
      at: happens('curl', { result: 'no-address' }),
      isTrueOf(cluster) {
        const nginx = cluster.pods.get('nginx');
        return !!nginx && isPlaced(cluster, 'nginx') && statusOf(nginx) === 'Pending';
      },
      shot: 'whole',
    },
  },
  guess: {
    edits: [],
    commands: ['stop scheduler', BLOG, SHOP, 'start scheduler'],
    plays: [4],
    askedAt: happens('stopped', {}),
    shot: 'scheduler',
    judge(cluster) {
      const bound = eventsOfType(cluster, 'stored').filter(({ by }) => by.part === 'scheduler');
      const fates = ['blog', 'shop'].map((name) => {
        const { stored, node } = readPodFacts(cluster, name);
        const isBound = !!node && bound.some(({ object }) => object.metadata.name === name);
        const fate = node
          ? `${isBound ? 'gets' : 'already has'} ${node}`
          : stored
            ? 'gets no node'
            : 'isn’t stored';
        return { isBound, text: `${name} ${fate}` };
      });
      return {
        agrees: fates.every(({ isBound }) => isBound),
        summary: `${fates.map(({ text }) => text).join(', and ')}.`,
      };
    },
  },
  tasks: [sendRedisToSsd, moveNginx, savePlace],
  experiment: rushHour,
  ideas: [
    BLOG,
    'stop scheduler',
    SHOP,
    'start scheduler',
    'kubectl get nodes --show-labels',
    'kubectl delete pod redis',
  ],
  trip: {
    readContribution({ findOwnRow, node }) {
      const [binding, row] = [findOwnRow(writes('scheduler', 'nginx')), findOwnRow(happens('scored', {}))];
      const scores = row?.event?.type === 'scored' ? row.event.scores : [];
      const fitting = scores.filter(({ points }) => points !== undefined);
      const points = fitting.find((each) => each.node === node)?.points;
      // The reader's `schedule` may bind a node that didn't win.
      if (!binding || !row || points !== Math.max(...fitting.map(({ points = 0 }) => points)))
        return contributionOf(node ? binding : undefined, `assigns it to ${node}`);
      const results = { filter: fitting.map((each) => each.node).join(), score: JSON.stringify(scores) };
      return { row, text: `chooses ${node}, with ${formatPoints(points)} points`, results };
    },
    problem: '`scheduler.ts` doesn’t choose a node for nginx',
  },
};
