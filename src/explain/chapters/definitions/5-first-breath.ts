import type { KubeObject } from '../../../compact/objects.ts';
import { withPeriod } from '../../words.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { describeAbsence, readPodFacts, statusOf } from '../pod-facts.ts';
import { BLOG, CURL, DB, GET, NGINX, REDIS, SHOP } from './commands.ts';
import { type ChapterDefinition, contributionOf, type TaskDefinition } from './definition.ts';
import { checkEach, runtimeDoes, writes } from './matchers.ts';

/** Says why a Pod hasn't crashed and come back. */
function findDead(cluster: ClusterState, name: string): string | undefined {
  const { stored, node, sandbox, history, answer } = readPodFacts(cluster, name);
  if (!stored) return describeAbsence(cluster, name);
  const isRunning = sandbox?.container === 'running';
  // Only count a crash of the current Pod, because deleting and recreating it isn't the kubelet's doing.
  const crashes = history.filter(runtimeDoes('exit', name)).length;
  if (crashes === 0)
    return isRunning ? `${name} runs on ${node}, and hasn’t crashed yet.` : `${name} doesn’t start.`;
  if (sandbox?.container === 'created') return `${name} gets a new container, which doesn’t start.`;
  if (!isRunning) return `${name} has crashed${crashes > 1 ? ' again' : ''}, and stays dead.`;
  if (statusOf(stored) === 'Error') return `${name} runs again, but kubectl still says \`Error\`.`;
  const isLost = answer?.result === 'no-address' || answer?.result === 'unreachable';
  return isLost ? `${name} runs again, but \`curl\` can’t reach it.` : undefined;
}

function findDisturbed(cluster: ClusterState, name: string): string | undefined {
  const starts = readPodFacts(cluster, name).history.filter(runtimeDoes('start', name));
  return starts.length > 1 ? `${name} is restarted, although it hasn’t crashed.` : undefined;
}

function findRefusedCall(cluster: ClusterState): string | undefined {
  const refused = eventsOfType(cluster, 'runtime').find(({ refusal }) => refusal);
  return refused && withPeriod(`The runtime refuses a call for ${refused.pod}: ${refused.refusal}`);
}

const bringNginxBack: TaskDefinition = {
  id: 'chapter-5',
  edits: [
    ['startContainer(pod);', "startContainer(pod);\n  if (state === 'exited') runtime.createContainer(pod);"],
  ],
  commands: ['crash nginx', CURL],
  shot: 'node of nginx',
  findProblem: (cluster) => findDead(cluster, 'nginx'),
  tests: [
    {
      title: 'with other Pods, and more crashes',
      commands: [
        ...[BLOG, SHOP, REDIS, DB, 'crash redis', ...Array<string>(5).fill('crash shop')],
        ...['stop kubelet', 'crash db', 'start kubelet', 'curl shop'],
      ],
      findProblem: (cluster) =>
        checkEach(['redis', 'shop', 'db'], (name) => findDead(cluster, name)) ??
        findDisturbed(cluster, 'blog') ??
        findRefusedCall(cluster),
    },
  ],
};

const isRunning = ({ status }: KubeObject): boolean => status?.phase === 'Running';

export const firstBreath: ChapterDefinition<'report.ts'> = {
  slug: '5-first-breath',
  teaser: 'It runs, and word gets back.',
  file: 'report.ts',
  part: 'kubelet',
  shot: 'whole',
  module: { label: 'Read the runtime', file: 'cluster/runtime.ts' },
  commands: [NGINX, REDIS, GET, CURL],
  opening: {
    commandCount: 3,
    isTrueOf: (cluster) => readPodFacts(cluster, 'nginx').sandbox?.container === 'created',
  },
  stops: {
    'The start': { at: runtimeDoes('start'), shot: 'node of nginx' },
    'The report': { at: writes('kubelet', 'nginx', isRunning), shot: 'whole' },
    'Your request': { at: writes('kubelet', 'redis', isRunning), shot: 'whole', asksFor: CURL },
  },
  guess: {
    edits: [["state !== 'created'", 'false']],
    commands: [],
    plays: [2],
    askedAt: runtimeDoes('create'),
    shot: 'whole',
    judge(cluster) {
      const { stored, answer } = readPodFacts(cluster, 'nginx');
      const [status, answers] = [stored && statusOf(stored), answer?.result === 'welcome'];
      return {
        agrees: answers && status === 'ContainerCreating',
        summary: `kubectl ${status ? `says \`${status}\`` : 'has no status for nginx'}, and curl gets ${answers ? 'the' : 'no'} page.`,
      };
    },
  },
  tasks: [bringNginxBack],
  ideas: ['crash nginx', 'curl redis', 'kubectl delete pod nginx'],
  trip: {
    readContribution({ findOwnRow, stored, sandbox }) {
      const isReported = stored && statusOf(stored) === 'Running' && findOwnRow(writes('kubelet', 'nginx'));
      if (!isReported || sandbox?.container !== 'running') return undefined;
      return contributionOf(findOwnRow(runtimeDoes('start')), 'starts it, and reports that it runs');
    },
    problem: '`report.ts` doesn’t both start nginx and report that it runs',
  },
};
