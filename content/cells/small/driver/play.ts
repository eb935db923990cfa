/** Runs an exercise's commands, and judges what happened. */
import type { KubeObject } from '../objects.ts';
import type { Store } from '../store.ts';
import { bugWords } from './bugs.ts';
import type { Entry, Refusal, Write } from './entries.ts';
import type { Check } from './store-log.ts';
import { Terminal } from './terminal.ts';

/** What happened in one stage, and the Pods after it. */
export interface Seen {
  writes: Write[];
  refusals: Refusal[];
  pods: KubeObject[];
}

export interface Stage {
  /** The check's words if it passes. They follow "It". */
  goal: string;
  /** A line such as `Ana$ kubectl …` says who types it. */
  commands(pods: KubeObject[]): string[];
  /** Says what's wrong, if anything is. */
  judge(seen: Seen): string | undefined;
}

export interface Scenario {
  /** The reader's part: a writer's name, or `update`. */
  own?: string;
  /** Starts all the parts, with these nodes. */
  nodes?: string[];
  store?: Store;
  /** The objects in each file that a command names. */
  files?: Record<string, object[]>;
  setup?: string[];
  stages: Stage[];
  /** The words after "Solved:". */
  outcome: string;
  /** Rewords a problem, given the whole log. */
  explain?(problem: string, entries: Entry[]): string;
}

/** It stops at the first stage that goes wrong. */
export async function play(scenario: Scenario): Promise<void> {
  const { own, store, stages, outcome, files = {} } = scenario;
  const terminal = new Terminal({ own, store, files });
  const checks: Check[] = [];
  let problem: string | undefined;
  let folded = 0;
  let start: number | undefined;
  try {
    if (scenario.nodes) await terminal.startAll(scenario.nodes);
    for (const line of scenario.setup ?? [])
      await terminal.type(line);
    for (const stage of stages) {
      if (problem) {
        const words = `Not tried yet: it ${stage.goal}.`;
        checks.push({ passed: false, words });
        continue;
      }
      // The stage before this one stays in view, too.
      folded = start ?? terminal.typed.length;
      start = terminal.typed.length;
      problem = await playStage(terminal, stage);
      const log = terminal.typed.flatMap((t) => t.entries);
      problem &&= scenario.explain?.(problem, log) ?? problem;
      checks.push({
        passed: !problem,
        words: problem ?? `It ${stage.goal}.`,
        ...(stage === stages.at(-1) && { outcome }),
      });
    }
  } finally {
    const short = problem?.replace(/\. .*/, '.');
    // A short run that went well is shown whole.
    const rows = terminal.typed.flatMap((t) => t.entries);
    if (!problem && rows.length <= 12) folded = 0;
    terminal.show({ checks, folded, problem: short });
  }
}

async function playStage(
  terminal: Terminal,
  { commands, judge }: Stage,
): Promise<string | undefined> {
  const from = terminal.typed.length;
  for (const command of commands(terminal.objects('Pod'))) {
    const [line = '', by] = command.split('$ ').reverse();
    await terminal.type(line, by);
    if (terminal.bug) return bugWords(terminal.bug);
  }
  const entries = terminal.typed
    .slice(from)
    .flatMap((typed) => typed.entries);
  return judge({
    writes: entries.filter((entry) => 'revision' in entry),
    refusals: entries.filter((entry) => 'reason' in entry),
    pods: terminal.objects('Pod'),
  });
}
