/** The five chapters that build one cluster. Each adds a file, and runs its own commands on the files so far. */

/** The key of the draft that the chapters share. It's also their first file's path, below content/cells. */
export const CHAPTERS_KEY = 'cluster/run.ts';

export const CHAPTER_FILES = ['run.ts', 'admission.ts', 'scheduler.ts', 'sync.ts', 'report.ts'] as const;
export type ChapterFile = (typeof CHAPTER_FILES)[number];

export interface ClusterChapter {
  /** From 1 to 5. It's also the number of files that run. */
  readonly number: number;
  readonly slug: string;
  readonly file: ChapterFile;
  /** The book's commands. The reader's own follow them. */
  readonly commands: readonly string[];
  /** How many of those commands the opening shows, without the chapter's file. */
  readonly openingCommands: number;
}

export const NGINX = 'kubectl run nginx --image nginx';
const REDIS = 'kubectl run redis --image redis --labels team=data';
export const GET = 'kubectl get pods';
export const CURL = 'curl nginx';

export const clusterChapters: readonly ClusterChapter[] = [
  { number: 1, slug: '1-client', file: 'run.ts', openingCommands: 1, commands: [NGINX, GET, CURL] },
  {
    number: 2,
    slug: '2-gate',
    file: 'admission.ts',
    openingCommands: 4,
    commands: [
      NGINX,
      REDIS,
      'kubectl run miner --image miner --labels team=nobody',
      'kubectl run helper --image miner',
      CURL,
    ],
  },
  {
    number: 3,
    slug: '3-handoff',
    file: 'scheduler.ts',
    openingCommands: 3,
    commands: [NGINX, REDIS, GET, CURL],
  },
  {
    number: 4,
    slug: '4-node',
    file: 'sync.ts',
    openingCommands: 2,
    commands: [NGINX, REDIS, 'kubectl run blog --image nginx', 'kubectl delete pod blog', GET, CURL],
  },
  {
    number: 5,
    slug: '5-first-breath',
    file: 'report.ts',
    openingCommands: 3,
    commands: [NGINX, REDIS, GET, CURL],
  },
];

/** Returns the name of the draft's hidden file with the commands that the reader typed in a chapter. */
export const commandsFileOf = ({ number }: ClusterChapter): string => `commands-${number}.yaml`;

export function chapterOfFile(file: string): ClusterChapter {
  const chapter = clusterChapters.find((each) => each.file === file);
  if (!chapter) throw new Error(`No chapter adds ${file}. Use one of ${CHAPTER_FILES.join(', ')}.`);
  return chapter;
}

/** The page that shows all of the draft's files. */
export const LAST_CHAPTER_PATH = `${chapterOfFile('report.ts').slug}/`;
