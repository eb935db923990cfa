import { code, count } from '../../words.ts';
import { eventsOfType } from '../cluster-at.ts';
import { describeAbsence, statusOf } from '../pod-facts.ts';
import { BLOG, CURL, GET, NGINX, REDIS, TAGGED } from './commands.ts';
import { type ChapterDefinition, contributionOf, insertBefore } from './definition.ts';
import { happens, sent, writes } from './matchers.ts';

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
      topic: /status|phase/i,
      commands: [NGINX],
      shot: 'kubectl',
      findProblem(cluster) {
        const nginx = cluster.pods.get('nginx');
        if (!nginx) return describeAbsence(cluster, 'nginx');
        if (nginx.status?.phase !== 'Pending')
          return `nginx is ${code(statusOf(nginx))}, but that status came in a separate request.`;
        if (eventsOfType(cluster, 'status-dropped').length > 0) return undefined;
        return 'nginx arrives without a `status`, and is stored as `Pending`.';
      },
    },
  ],
  ideas: ['kubectl get pod nginx -o yaml', BLOG, 'kubectl get nodes'],
  probes: [[NGINX], [REDIS], [TAGGED]],
  trip: {
    readContribution: ({ findOwnRow }) =>
      contributionOf(findOwnRow(sent('nginx')), 'sends nginx to the API server'),
    problem: '`run.ts` sends no Pod called nginx',
  },
};
