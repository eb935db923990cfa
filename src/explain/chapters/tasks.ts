/** Judges a chapter's tasks by what happened in the run, and suggests commands to type next. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { ClusterChapter } from './chapters.ts';
import { clusterAt, eventsOfType, momentAfter } from './cluster-at.ts';
import { imageOf, readPodFacts } from './pod-facts.ts';

/** What chapter 5's button and its warm-up type. */
export const CRASH_COMMANDS: readonly string[] = ['crash nginx', 'curl nginx'];

const SSD_NODE = 'node-2';

/** Counts the tasks that a run has done. Each chapter has a warm-up, and chapter 3 has a second task. */
export function countDoneTasks({ file, commands }: ClusterChapter, log: ChapterLog): number {
  const cluster = clusterAt(log, momentAfter(log, commands.length));
  const [nginx, redis] = [readPodFacts(cluster, 'nginx'), readPodFacts(cluster, 'redis')];
  if (log.bug || !nginx.stored) return 0;
  switch (file) {
    case 'run.ts':
      return Number(eventsOfType(cluster, 'status-dropped').length > 0);
    case 'admission.ts': {
      const hasMiner = [...cluster.pods.values()].some((pod) => imageOf(pod) === 'miner');
      return Number(!hasMiner && !!redis.stored && !!readPodFacts(cluster, 'helper').rejection);
    }
    case 'scheduler.ts': {
      const wasScored = eventsOfType(cluster, 'scored').some(({ pod }) => pod === 'redis');
      if (!wasScored || redis.node !== SSD_NODE) return 0;
      if (nginx.node !== SSD_NODE) return 1;
      const wasMutated = eventsOfType(cluster, 'mutated').some(({ pod }) => pod === 'nginx');
      return wasMutated && nginx.stored.metadata.labels?.['team'] === 'data' ? 2 : 0;
    }
    case 'sync.ts': {
      const hadBlog = eventsOfType(cluster, 'runtime').some(
        ({ pod, action }) => pod === 'blog' && action === 'remove',
      );
      return Number(hadBlog && !readPodFacts(cluster, 'blog').sandbox && !!nginx.sandbox);
    }
    case 'report.ts': {
      // The crash is one of the reader's commands, so look at the end of the run.
      const { sandbox } = readPodFacts(clusterAt(log), 'nginx');
      return Number(sandbox?.container === 'running' && sandbox.restarts > 0);
    }
  }
}

const IDEAS: Readonly<Record<ClusterChapter['file'], readonly string[]>> = {
  'run.ts': ['kubectl get pod nginx -o yaml', 'kubectl run blog --image nginx', 'kubectl get nodes'],
  'admission.ts': ['kubectl get pods --show-labels', 'kubectl label pod nginx team=ops --overwrite'],
  'scheduler.ts': [
    'kubectl run blog --image nginx',
    'kubectl get nodes --show-labels',
    'kubectl delete pod redis',
  ],
  'sync.ts': ['kubectl run typo --image ngnix', 'kubectl delete pod redis'],
  'report.ts': ['crash nginx', 'curl redis', 'kubectl delete pod nginx'],
};

/** Suggests the chapter's next idea that the reader hasn't typed, and the commands that show its result. */
export function suggestCommands({ file, commands }: ClusterChapter, log: ChapterLog): string[] {
  const typed = log.commands.slice(commands.length).map(({ line }) => line);
  const ideas = clusterAt(log).pods.has('nginx')
    ? IDEAS[file].filter((line) => !typed.includes(line))
    : commands;
  return [...ideas.slice(0, 1), 'kubectl get pods', 'curl nginx'];
}
