/**
 * The types of a rehearsal's settings and report. All of it is plain JSON. Sentences have `code` in
 * backticks.
 */
import type { Fleet, OutageEvidence } from '../../../explain/questions/fleet.ts';
import type { ExplainingStep } from '../../../explain/why/steps.ts';
import { formatList } from '../../../explain/words.ts';

export const eventTitles = {
  start: 'First start',
  rollout: 'A rollout',
  drain: 'Draining the nodes',
  'node-loss': 'A node dies',
} as const;

export type EventName = keyof typeof eventTitles;
export const eventNames = Object.keys(eventTitles) as EventName[];

/** The possible outcomes of an event, from best to worst. */
const endings = [
  'ok',
  'loses-requests',
  'outage',
  'never-recovers',
  'blocked',
  'stuck',
  'unreachable',
] as const;

/** An event's outcome. It's null if the event doesn't apply, or if we can't tell. */
export type EventOutcome = (typeof endings)[number] | null;

export const severityOf = (ending: EventOutcome | undefined): number =>
  ending ? endings.indexOf(ending) : 0;
export const isFatal = (ending: EventOutcome | undefined): boolean =>
  severityOf(ending) >= severityOf('blocked');

/** What an app can do on SIGTERM, and for how many more seconds it then listens. */
export const sigterms = {
  stops: { words: 'stops listening', seconds: 0 },
  lingers: { words: 'answers for 5 more seconds', seconds: 5 },
  ignores: { words: 'keeps running', seconds: 86_400 },
} as const;

export interface RehearsalSetup {
  readonly nodes: number;
  /**
   * Whether `nodes` is a default, because the CLI got no `--nodes`. A failure that more nodes might avoid is
   * then only a warning.
   */
  readonly guessesNodes?: boolean;
  /** How long the app takes to start listening. At 0, it passes its first probe. */
  readonly startSeconds: number;
  readonly sigterm: keyof typeof sigterms;
  /** The namespace to apply to, like kubectl's `--namespace`. Only the CLI sets it. */
  readonly namespace?: string | undefined;
}

export const defaultSetup: RehearsalSetup = { nodes: 3, startSeconds: 0, sigterm: 'stops' };
export const NODES_MAX = 12;
export const START_SECONDS_MAX = 600;

export const describeApp = ({ startSeconds, sigterm }: RehearsalSetup): string =>
  `${startSeconds > 0 ? `takes ${startSeconds} s to start` : 'starts at once'} and ${sigterms[sigterm].words} on SIGTERM`;

/** One stop (keyframe) in the animation of an event. */
export interface Shot {
  /** The simulated time since the event began. */
  readonly micros: number;
  readonly name: string;
  readonly caption: string;
  /** The duration of the animation from the previous shot to this one. */
  readonly seconds: number;
  readonly fleet: Fleet;
  /** How long requests have failed so far, or undefined if the workload gets none. */
  readonly failedMicros: number | undefined;
  /** How long no Pod has been ready so far. */
  readonly outageMicros: number;
  /** Why requests don't reach an unreachable workload. Only set in the last shot. */
  readonly deadEnd?: string | undefined;
  /** The Pods at the start of an outage, and why none was ready. Only set in the last shot. */
  readonly evidence?: OutageEvidence;
}

export interface EventResult {
  readonly event: EventName;
  readonly ending: EventOutcome;
  readonly sentence: string;
  /** The animation's keyframes. Empty if the event didn't run. */
  readonly shots: readonly Shot[];
  /** A sentence on whether the outcome is the same for an app that starts and stops differently. */
  readonly scope?: string;
  readonly dependsOnApp?: boolean;
  readonly isWorseForOtherApp?: boolean;
}

/** A line of the manifest, counted from 1. */
export interface ManifestLine {
  readonly number: number;
  readonly text: string;
}

export interface Fix {
  readonly title: string;
  readonly cost: string;
  /** The changed lines, each starting with `+` or `-`. */
  readonly diff: readonly string[];
  /** The whole manifest, with the fix. */
  readonly manifest: string;
}

/** The severities of a finding, from most to least urgent. */
export const ranks = ['fatal', 'outage', 'depends', 'quiet'] as const;

export interface Finding {
  /** Names the cause. It's the same in every run that has this fault. */
  readonly id: string;
  readonly events: readonly EventName[];
  readonly rank: (typeof ranks)[number];
  readonly title: string;
  readonly text: string;
  readonly lines: readonly ManifestLine[];
  /** The line of the manifest to annotate in a pull request. */
  readonly line: number;
  /**
   * Whether the workload's `one-pod/accept` annotation lists this finding's rule. If so, the rank is `quiet`.
   */
  readonly isAccepted?: boolean;
  readonly step: ExplainingStep;
  readonly fix?: Fix;
}

export interface WorkloadReport {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** The name of the workload's first Service that isn't headless. */
  readonly service: string | undefined;
  readonly results: readonly EventResult[];
  /** The findings, with the most urgent first. */
  readonly findings: readonly Finding[];
  /** Sentences about what we assumed or didn't check, such as requests. It may be empty. */
  readonly unchecked: string;
}

export interface RehearsalReport {
  readonly setup: RehearsalSetup;
  /** One report per workload, in the manifest's order. */
  readonly workloads: readonly WorkloadReport[];
  readonly assumptions: readonly string[];
  /** The phase that the rehearsal is in. The report is partial until `done`. */
  readonly stage: 'events' | 'other app' | 'fixes' | 'done';
}

/** Returns a sort key for a finding. Lower is more urgent. */
export const urgencyOf = (finding: Finding | undefined): number =>
  finding ? ranks.indexOf(finding.rank) : ranks.length;

export function worstFirst({ workloads }: RehearsalReport): WorkloadReport[] {
  const worstOf = ({ results }: WorkloadReport): number =>
    Math.max(0, ...results.map(({ ending }) => severityOf(ending)));
  return workloads.toSorted(
    (a, b) => urgencyOf(a.findings[0]) - urgencyOf(b.findings[0]) || worstOf(b) - worstOf(a),
  );
}

/**
 * Returns a workload's footnote: its minor and accepted findings, the events that ran, and the assumptions.
 */
export function formatFootnote(workload: WorkloadReport): string {
  const quiet = workload.findings
    .filter(({ rank }) => rank === 'quiet')
    .map(({ title, isAccepted }) => (isAccepted ? `Accepted: ${title}` : title));
  return [...quiet, describePlayedEvents(workload), workload.unchecked].filter(Boolean).join(' ');
}

const eventNouns: Readonly<Record<EventName, string>> = {
  start: 'the first start',
  rollout: 'a rollout',
  drain: 'a drain',
  'node-loss': 'the loss of a node',
};

function describePlayedEvents({ findings, results }: WorkloadReport): string {
  const played = results.filter(({ shots }) => shots.length > 0).map(({ event }) => eventNouns[event]);
  const isWorse =
    findings.every(({ rank }) => rank === 'quiet') &&
    results.some(({ isWorseForOtherApp }) => isWorseForOtherApp);
  return `We played ${formatList(played)} with a stand-in for your app.${isWorse ? ' An app that starts or stops differently does worse.' : ''}`;
}

export const NOTHING_PLAYED =
  'We played no event, because this manifest has no Deployment, StatefulSet, DaemonSet or Pod that keeps running.';
