import { code, count } from '../../words.ts';
import { type ClusterState, eventsOfType } from '../cluster-at.ts';
import { describeAbsence, statusOf } from '../pod-facts.ts';
import { BLOG, CURL, GET, NGINX, REDIS, runPod } from './commands.ts';
import { type ChapterDefinition, contributionOf, insertBefore } from './definition.ts';
import { checkEach, happens, sent, writes } from './matchers.ts';

function findMissingClaim(cluster: ClusterState, name: string): string | undefined {
  const stored = cluster.pods.get(name);
  if (!stored) return describeAbsence(cluster, name);
  if (stored.status?.phase !== 'Pending')
    return `${name} is ${code(statusOf(stored))}, but that status came in a separate request.`;
  const { status } = Object(eventsOfType(cluster, 'sent').find(({ pod }) => pod === name)?.body);
  if (status?.phase === 'Running') return undefined;
  if (!status) return `${name} arrives without a \`status\`, and is stored as \`Pending\`.`;
  if (!status.phase) return `${name} arrives with a \`status\` that has no \`phase\`.`;
  return `${name} claims to be ${code(status.phase)}, and not \`Running\`.`;
}

export const client: ChapterDefinition<'run.ts'> = {
  slug: '1-client',
  teaser: 'A command becomes a Pod.',
  file: 'run.ts',
  part: 'kubectl',
  shot: 'whole',
  module: { label: 'Read the client', file: 'client.ts' },
  commands: [NGINX, GET, CURL],
  opening: { commandCount: 1, isTrueOf: ({ pods }) => pods.size === 0 },
  stops: {
    'The Pod': { shot: 'kubectl' },
    'The request': { from: sent('nginx'), at: writes('kubectl', 'nginx'), shot: 'kubectl' },
    'Idle nodes': { at: happens('curl', { result: 'no-address' }), shot: 'whole' },
    'So far': { at: writes('kubectl', 'nginx'), shot: 'whole' },
  },
  guess: {
    edits: [],
    commands: [NGINX, GET],
    plays: [3],
    askedAt: writes('kubectl', 'nginx'),
    shot: 'kubectl',
    judge(cluster) {
      const { size } = cluster.pods;
      const isTaken = eventsOfType(cluster, 'rejected').some(({ message }) =>
        message.includes('already exists'),
      );
      const pods = `The database has ${count(size, 'Pod')}.`;
      return { agrees: size === 1 && isTaken, summary: isTaken ? `The name is taken. ${pods}` : pods };
    },
  },
  tasks: [
    {
      id: 'chapter-1',
      edits: [insertBefore('\n  };', "\n    status: { phase: 'Running' },")],
      commands: [NGINX],
      shot: 'kubectl',
      findProblem: (cluster) => findMissingClaim(cluster, 'nginx'),
      tests: [
        {
          title: 'with other Pods',
          commands: [BLOG, REDIS, runPod('site', 'nginx:latest', 'web'), BLOG],
          findProblem: (cluster) =>
            checkEach(['blog', 'redis', 'site', ...cluster.pods.keys()], (name) =>
              findMissingClaim(cluster, name),
            ),
        },
      ],
    },
  ],
  ideas: ['kubectl get pod nginx -o yaml', BLOG, 'kubectl get nodes'],
  trip: {
    readContribution: ({ findOwnRow }) =>
      contributionOf(findOwnRow(sent('nginx')), 'sends nginx to the API server'),
    problem: '`run.ts` sends no Pod called nginx',
  },
};
