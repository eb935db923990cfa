/** Judges a chapter's tasks by what happened in the run, and suggests commands to type next. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type ChapterFile, type ClusterChapter, clusterChapters } from './chapters.ts';
import { clusterAt, eventsOfType, momentAfter } from './cluster-at.ts';
import type { Edit } from './files.ts';
import { imageOf, readPodFacts } from './pod-facts.ts';
import { catchUpTrial, imageTrial, type Trial } from './trials.ts';
import { warmUpEdits } from './warm-ups.ts';

/** What chapter 5's button and its warm-up type. */
export const CRASH_COMMANDS: readonly string[] = ['crash nginx', 'curl nginx'];

export interface ChapterTask {
  /** A warm-up has its chapter's ID, such as `chapter-3`. The chapter's MDX has the task's texts. */
  readonly id: string;
  readonly chapter: number;
  /** The file to edit. */
  readonly file: ChapterFile;
  /** The book's answer. A second task's answer builds on the chapter's warm-up. */
  readonly edits: readonly Edit[];
  /** The run that judges the task. Without one, `countDoneTasks` judges the card's run. */
  readonly trial?: Trial;
}

const VALIDATE = 'export function validate(pod: Pod): void {';
const MUTATE = `export function mutate(pod: Pod): void {
  // This is a default, so a Pod's own team wins.
  pod.metadata.labels = { team: 'web', ...pod.metadata.labels };`;
const ALLOW_TWO_IMAGES = `${VALIDATE}
  for (const { image } of pod.spec.containers)
    if (image !== 'nginx' && image !== 'redis')
      throw new Status('Forbidden', 'unknown image');`;
const CATCH_UP = `export async function start({ api, node, runtime }: Kubelet) {
  const pods = await api.list('/pods');
  const uids = pods.map((pod) => pod.metadata.uid);
  for (const { pod } of runtime.listSandboxes())
    if (!uids.includes(pod.metadata.uid))
      runtime.removePod(pod);`;

export const chapterTasks: readonly ChapterTask[] = [
  ...clusterChapters.map(({ number, file }) => ({
    id: `chapter-${number}`,
    chapter: number,
    file,
    edits: warmUpEdits[file],
  })),
  {
    id: 'chapter-2-images',
    chapter: 2,
    file: 'admission.ts',
    edits: [[VALIDATE, ALLOW_TWO_IMAGES]],
    trial: imageTrial,
  },
  {
    id: 'chapter-3-label',
    chapter: 3,
    file: 'admission.ts',
    edits: [[MUTATE, MUTATE.replace("'web'", "'data'")]],
  },
  {
    id: 'chapter-4-catch-up',
    chapter: 4,
    file: 'sync.ts',
    edits: [['export function start({ api, node, runtime }: Kubelet): void {', CATCH_UP]],
    trial: catchUpTrial,
  },
];

export function taskWithId(id: string): ChapterTask {
  const task = chapterTasks.find((each) => each.id === id);
  if (!task) throw new Error(`There's no task ${id}. Add it to chapterTasks.`);
  return task;
}

/** Says why a trial's run doesn't do its task. Returns undefined if it does. */
export function judgeTrial(trial: Trial, log: ChapterLog | undefined): string | undefined {
  if (!log) return 'Your files didn’t finish our test.';
  return log.bug ? `Our test ended with an error: ${log.bug.message}` : trial.findProblem(clusterAt(log));
}

const SSD_NODE = 'node-2';

/** Counts the tasks that the card's run has done: the warm-up, and in chapter 3, the second task. */
export function countDoneTasks({ file, commands }: ClusterChapter, log: ChapterLog): number {
  const cluster = clusterAt(log, momentAfter(log, commands.length));
  const [nginx, redis] = [readPodFacts(cluster, 'nginx'), readPodFacts(cluster, 'redis')];
  if (log.bug || !nginx.stored) return 0;
  switch (file) {
    case 'run.ts':
      return Number(
        eventsOfType(cluster, 'status-dropped').length > 0 && nginx.stored.status?.phase === 'Pending',
      );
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
      // The crash is one of the reader's commands. Their later commands don't undo the task.
      const starts = eventsOfType(clusterAt(log), 'runtime').filter(({ action }) => action === 'start');
      const sandboxes = starts.flatMap(({ contents }) => contents.sandboxes);
      return Number(
        sandboxes.some(
          ({ pod, container, restarts }) => pod === 'nginx' && container === 'running' && restarts > 0,
        ),
      );
    }
  }
}

const IDEAS: Readonly<Record<ClusterChapter['file'], readonly string[]>> = {
  'run.ts': ['kubectl get pod nginx -o yaml', 'kubectl run blog --image nginx', 'kubectl get nodes'],
  'admission.ts': ['kubectl get pods --show-labels', 'kubectl label pod nginx team=ops --overwrite'],
  'scheduler.ts': [
    'kubectl run blog --image nginx',
    'stop scheduler',
    'kubectl run shop --image nginx',
    'start scheduler',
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
