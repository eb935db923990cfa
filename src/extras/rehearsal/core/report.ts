/** What a rehearsal is asked, and what it answers. All of it is plain JSON. Sentences have `code` in backticks. */
import type { Fleet, OutageEvidence } from '../../../explain/questions/fleet.ts';
import type { ExplainingStep } from '../../../explain/why/steps.ts';
import { series } from '../../../explain/words.ts';

export const eventTitles = {
  start: 'First start',
  rollout: 'A rollout',
  drain: 'Draining the nodes',
  'node-loss': 'A node dies',
} as const;

export type EventName = keyof typeof eventTitles;
export const eventNames = Object.keys(eventTitles) as EventName[];

/** From the best to the worst. */
const endings = [
  'ok',
  'loses-requests',
  'outage',
  'never-recovers',
  'blocked',
  'stuck',
  'unreachable',
] as const;

/** It's null if the event doesn't apply, or if we can't tell. */
export type Ending = (typeof endings)[number] | null;

export const badness = (ending: Ending | undefined): number => (ending ? endings.indexOf(ending) : 0);
export const isFatal = (ending: Ending | undefined): boolean => badness(ending) >= badness('blocked');

/** What an app can do on SIGTERM, and for how many more seconds it then listens. */
export const sigterms = {
  stops: { words: 'stops listening', seconds: 0 },
  lingers: { words: 'answers for 5 more seconds', seconds: 5 },
  ignores: { words: 'keeps running', seconds: 86_400 },
} as const;

export interface Setup {
  readonly nodes: number;
  /** The command got no `--nodes`, so a failure that more nodes might avoid is only a warning. */
  readonly guessesNodes?: boolean;
  /** At 0, the app is ready when its probe first asks. */
  readonly startSeconds: number;
  readonly sigterm: keyof typeof sigterms;
  /** As kubectl's `--namespace`. Only the command sets it. */
  readonly namespace?: string | undefined;
}

export const usualSetup: Setup = { nodes: 3, startSeconds: 0, sigterm: 'stops' };
export const NODES_MAX = 12;
export const START_SECONDS_MAX = 600;

export const appWords = ({ startSeconds, sigterm }: Setup): string =>
  `${startSeconds > 0 ? `takes ${startSeconds} s to start` : 'starts at once'} and ${sigterms[sigterm].words} on SIGTERM`;

/** One stop of an event's picture. */
export interface Shot {
  /** Since the event began. */
  readonly micros: number;
  readonly name: string;
  readonly caption: string;
  /** How long the move to it plays. */
  readonly seconds: number;
  readonly fleet: Fleet;
  /** For how long requests have failed so far, if there were any, and for how long no Pod has been ready. */
  readonly failedMicros: number | undefined;
  readonly outageMicros: number;
  /** Only in the last shot of an unreachable workload: where requests end, such as at an Ingress. */
  readonly deadEnd?: string | undefined;
  /** Only in an outage's last shot: the Pods when it began, and why none of them was ready. */
  readonly evidence?: OutageEvidence;
}

export interface EventResult {
  readonly event: EventName;
  readonly ending: Ending;
  readonly sentence: string;
  /** There are none if the event didn't run. */
  readonly shots: readonly Shot[];
  /** What the other app showed. */
  readonly scope?: string;
  readonly dependsOnApp?: boolean;
  readonly isWorseForOtherApp?: boolean;
}

/** A line of the manifest, counted from 1. */
export interface Line {
  readonly number: number;
  readonly text: string;
}

export interface Fix {
  readonly title: string;
  readonly cost: string;
  /** Each line starts with `+` or `-`. */
  readonly diff: readonly string[];
  /** The whole manifest, with the fix. */
  readonly manifest: string;
}

/** From the most to the least urgent. */
export const ranks = ['fatal', 'outage', 'depends', 'quiet'] as const;

export interface Finding {
  /** Names the cause. It's the same in every run that has this fault. */
  readonly id: string;
  readonly events: readonly EventName[];
  readonly rank: (typeof ranks)[number];
  readonly title: string;
  readonly text: string;
  readonly lines: readonly Line[];
  /** The line that gets the note in a pull request. */
  readonly line: number;
  /** The workload's annotation accepts it, so its rank is `quiet`. */
  readonly isAccepted?: boolean;
  readonly step: ExplainingStep;
  readonly fix?: Fix;
}

export interface WorkloadReport {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** The Service that's meant for it. */
  readonly service: string | undefined;
  readonly results: readonly EventResult[];
  /** The most urgent comes first. */
  readonly findings: readonly Finding[];
  /** Sentences about what we assumed or didn't check, such as requests. It may be empty. */
  readonly unchecked: string;
}

export interface Report {
  readonly setup: Setup;
  /** In the manifest's order. */
  readonly workloads: readonly WorkloadReport[];
  readonly assumptions: readonly string[];
  /** What's still to do. */
  readonly stage: 'events' | 'other app' | 'fixes' | 'done';
}

/** Lower is more urgent. */
export const urgencyOf = (finding: Finding | undefined): number =>
  finding ? ranks.indexOf(finding.rank) : ranks.length;

export function worstFirst({ workloads }: Report): WorkloadReport[] {
  const worstOf = ({ results }: WorkloadReport): number =>
    Math.max(0, ...results.map(({ ending }) => badness(ending)));
  return workloads.toSorted(
    (a, b) => urgencyOf(a.findings[0]) - urgencyOf(b.findings[0]) || worstOf(b) - worstOf(a),
  );
}

/** In one line: the findings that most manifests have, the accepted ones, what we played, and what we assumed. */
export function quietLine(workload: WorkloadReport): string {
  const quiet = workload.findings
    .filter(({ rank }) => rank === 'quiet')
    .map(({ title, isAccepted }) => (isAccepted ? `Accepted: ${title}` : title));
  return [...quiet, playedWords(workload), workload.unchecked].filter(Boolean).join(' ');
}

const eventNouns: Readonly<Record<EventName, string>> = {
  start: 'the first start',
  rollout: 'a rollout',
  drain: 'a drain',
  'node-loss': 'the loss of a node',
};

function playedWords({ findings, results }: WorkloadReport): string {
  const played = results.filter(({ shots }) => shots.length > 0).map(({ event }) => eventNouns[event]);
  const isWorse =
    findings.every(({ rank }) => rank === 'quiet') &&
    results.some(({ isWorseForOtherApp }) => isWorseForOtherApp);
  return `We played ${series(played)} with a stand-in for your app.${isWorse ? ' An app that starts or stops differently does worse.' : ''}`;
}

export const NOTHING_PLAYED =
  'We played no event, because this manifest has no Deployment, StatefulSet, DaemonSet or Pod that keeps running.';
