import type { KubeObject } from '../../../compact/objects.ts';
import { describeAbsence, readPodFacts, statusOf } from '../pod-facts.ts';
import { CURL, GET, NGINX, REDIS } from './commands.ts';
import { type ChapterDefinition, contributionOf, type TaskDefinition } from './definition.ts';
import { runtimeDoes, writes } from './matchers.ts';

const bringNginxBack: TaskDefinition = {
  id: 'chapter-5',
  edits: [
    ['startContainer(pod);', "startContainer(pod);\n  if (state === 'exited') runtime.createContainer(pod);"],
  ],
  topic: /['"`](exit|crashed|dead)|createContainer/i,
  commands: ['crash nginx', CURL],
  shot: 'node of nginx',
  findProblem(cluster) {
    const { stored, node, sandbox, history } = readPodFacts(cluster, 'nginx');
    if (!stored) return describeAbsence(cluster, 'nginx');
    const isRunning = sandbox?.container === 'running';
    // Only count a crash of the current Pod, because deleting and recreating nginx isn't the kubelet's doing.
    if (!history.some(runtimeDoes('exit')))
      return isRunning ? `nginx runs on ${node}, and hasn’t crashed yet.` : 'nginx doesn’t start.';
    if (isRunning) return undefined;
    return sandbox?.container === 'created'
      ? 'nginx gets a new container, which doesn’t start.'
      : 'nginx has crashed, and stays dead.';
  },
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
  probes: [['crash nginx'], ['crash redis'], ['kubectl delete pod nginx']],
  trip: {
    readContribution({ findOwnRow, stored, sandbox }) {
      const isReported = stored && statusOf(stored) === 'Running' && findOwnRow(writes('kubelet', 'nginx'));
      if (!isReported || sandbox?.container !== 'running') return undefined;
      return contributionOf(findOwnRow(runtimeDoes('start')), 'starts it, and reports that it runs');
    },
    problem: '`report.ts` doesn’t both start nginx and report that it runs',
  },
};
