/** The experiment behind each chapter's `<WhatIf>`, and the check that a run agrees with the printed answer. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type ChapterFile, GET, NGINX } from './chapters.ts';
import { type ClusterState, clusterAt, eventsOfType, firstCommands } from './cluster-at.ts';
import type { Edit } from './files.ts';
import { readPodFacts } from './pod-facts.ts';
import type { Shot } from './shot.ts';

export interface GuessResult {
  /** Whether the run agrees with the answer in the chapter's text. */
  readonly agrees: boolean;
  /** What happened in the run. Backticks mark code. */
  readonly summary: string;
}

export interface Guess {
  /** Changes a copy of the chapter's file. */
  readonly edits: readonly Edit[];
  /** The commands that follow the book's. */
  readonly commands: readonly string[];
  /** The indexes of the commands that the picture plays, as for `slice`. */
  readonly plays: readonly [start: number, end?: number];
  readonly shot: Shot;
  judge(cluster: ClusterState): GuessResult;
}

const list = (names: readonly string[]): string => new Intl.ListFormat('en-GB').format(names);

export const guesses: Readonly<Record<ChapterFile, Guess>> = {
  'run.ts': {
    edits: [],
    commands: [NGINX, GET],
    plays: [3],
    shot: 'kubectl',
    judge(cluster) {
      const { size } = cluster.pods;
      const isTaken = eventsOfType(cluster, 'rejected').some(({ message }) =>
        message.includes('already exists'),
      );
      const pods = `The database has ${size} ${size === 1 ? 'Pod' : 'Pods'}.`;
      return { agrees: size === 1 && isTaken, summary: isTaken ? `The name is taken. ${pods}` : pods };
    },
  },
  'admission.ts': {
    edits: [],
    commands: ['kubectl label pod nginx team=nobody --overwrite'],
    plays: [5],
    shot: 'admission',
    judge(cluster) {
      const { stored, rejection } = readPodFacts(cluster, 'nginx');
      if (!stored) return { agrees: false, summary: 'The database has no nginx to relabel.' };
      const team = stored.metadata.labels?.['team'];
      return {
        agrees: rejection !== undefined && rejection.at !== 'server',
        summary: `The edit is ${rejection ? 'rejected' : 'accepted'}, and nginx has ${team ? `\`team=${team}\`` : 'no team'}.`,
      };
    },
  },
  'scheduler.ts': {
    edits: [],
    commands: [
      'stop scheduler',
      'kubectl run blog --image nginx',
      'kubectl run shop --image nginx',
      'start scheduler',
    ],
    plays: [4],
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
  'sync.ts': {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: This is a part of sync.ts.
    edits: [['&${mine}', '']],
    commands: [],
    plays: [0, 1],
    shot: 'whole',
    judge({ runtimes }) {
      const nodes = [...runtimes].flatMap(([node, { sandboxes }]) =>
        sandboxes.some(({ pod }) => pod === 'nginx') ? node : [],
      );
      return {
        agrees: nodes.length === 3,
        summary: `nginx has a sandbox on ${list(nodes.sort()) || 'no node'}.`,
      };
    },
  },
  'report.ts': {
    edits: [["state !== 'created'", 'false']],
    commands: [],
    plays: [2],
    shot: 'whole',
    judge(cluster) {
      const { stored, answer } = readPodFacts(cluster, 'nginx');
      const [status, answers] = [
        stored?.status?.reason ?? stored?.status?.phase,
        answer?.result === 'welcome',
      ];
      return {
        agrees: answers && status === 'ContainerCreating',
        summary: `kubectl ${status ? `says \`${status}\`` : 'has no status for nginx'}, and curl gets ${answers ? 'the' : 'no'} page.`,
      };
    },
  },
};

/** Cuts a run down to a guess: the commands before it are folded, and those after it are left out. */
export const cutToGuess = (log: ChapterLog, { plays: [start, end] }: Guess): ChapterLog => ({
  ...firstCommands(log, end ?? log.commands.length),
  folded: start,
});

export const judgeGuess = (log: ChapterLog, guess: Guess): GuessResult =>
  guess.judge(clusterAt(cutToGuess(log, guess)));
