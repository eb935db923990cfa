/** Turns a chapter's commands into a plan for the full cluster, which repeat-commands.ts runs. */
import type { ChapterCommand, ChapterLog } from '../../compact/chapters/chapter-log.ts';
import {
  parseRunArguments,
  type RunArguments,
  readCommandLine,
} from '../../compact/chapters/command-line.ts';
import type { TraceRange } from './pod-outcome.ts';

/** How far a Pod gets, in order. */
export const STAGES = ['stored', 'bound', 'running'] as const;
export type Stage = (typeof STAGES)[number];

/** How far the shown run goes. */
export interface RunLimit {
  readonly stage: Stage;
  /** The edited code that the full cluster can't run, such as "`sync.ts`", if the run stops before its part. */
  readonly obstacle?: string;
}

type PlanStep = { readonly isWrite: boolean } & (
  | { readonly line: string }
  | { readonly run: RunArguments }
  | { readonly curl: { readonly host: string; readonly rest: string } }
  | { readonly verb: 'stop' | 'start'; readonly parts: readonly string[] }
);

export interface Plan {
  /** One for each command. It's undefined for a command that isn't repeated. */
  readonly steps: readonly (PlanStep | undefined)[];
  /** The components that the chapter hasn't reached, such as kubelets. They start after the last command. */
  readonly held: readonly string[];
  /** How long the cluster runs after each write, in milliseconds. */
  readonly pause: number;
  /** How long it runs with all of its parts, after the last write. */
  readonly seconds: number;
}

export interface StepResult extends TraceRange {
  readonly printed: string;
  readonly failed?: boolean;
}

/** The results of all steps, and the trace position after the last one. */
export interface PlanMoment {
  readonly results: readonly (StepResult | null)[];
  readonly end: number;
}

/** The commands after the last write run twice: before the held parts start, and at the end. */
export interface PlanResult {
  readonly atStage: PlanMoment;
  readonly atEnd: PlanMoment;
  /** The log of each Pod's failed container, by the Pod's name. */
  readonly logs: Readonly<Record<string, string>>;
}

/** Enough for a probe with the usual delays to fail three times. */
const SECONDS = 120;
/** The limit on the sum of the pauses between commands. A held kubelet's node turns NotReady after 50 s. */
const HELD_MS = 20_000;

/** Whether the prompt has answered a command by itself, as with `help`, so that no cluster was involved. */
export const isPromptsOwn = ({ line, printed, failed }: ChapterCommand): boolean =>
  /^(help|clear)\b/.test(line) ||
  (!!failed && (/^(stop|start)\b/.test(line) || /^(Type one|Our |There's no (such|editor))/.test(printed)));

export function buildPlan(log: ChapterLog, stage: Stage): Plan {
  const kubelets = log.initialNodes.map(({ metadata }) => `kubelet/${metadata.name}`);
  const held = { stored: [...kubelets, 'kube-scheduler'], bound: kubelets, running: [] }[stage];
  const steps = log.commands.map((command) => (isPromptsOwn(command) ? undefined : buildStep(command, held)));
  const writes = steps.filter((step) => step?.isWrite).length;
  const pause = held.length > 0 ? Math.min(1500, Math.floor(HELD_MS / writes)) : 5000;
  return { steps, held, pause, seconds: SECONDS };
}

function buildStep({ line, rows }: ChapterCommand, held: readonly string[]): PlanStep | undefined {
  const [first] = line.split(/\s/);
  if (first === 'crash') return undefined;
  if (first === 'curl') {
    const [, host = '', rest = ''] = /\s(?:https?:\/\/)?([^\s/:?-][^\s/:?]*)([\w:/.-]*)/.exec(line) ?? [];
    return { curl: { host, rest }, isWrite: false };
  }
  if (first === 'stop' || first === 'start') {
    const parts = rows
      .flatMap(({ event }) => (event?.type === 'stopped' || event?.type === 'started' ? event.part : []))
      .map(({ node }) => (node ? `kubelet/${node}` : 'kube-scheduler'));
    return parts.some((part) => held.includes(part)) ? undefined : { verb: first, parts, isWrite: true };
  }
  const { words, isWrite, callsRun } = readCommandLine(line);
  try {
    if (callsRun) return { run: parseRunArguments(words), isWrite };
  } catch {
    // run.ts can't take these arguments, such as a namespace, but the real kubectl can.
  }
  return { line: line.replace(/^k(ubectl)?\s+/, '') || 'help', isWrite };
}
