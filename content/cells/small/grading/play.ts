/** Runs an exercise's commands, and judges what happened. */

import type { Entry } from '../../../../src/compact/driver/entries.ts';
import type { Check } from '../../../../src/compact/driver/store-log.ts';
import { type Options, Terminal } from '../../../../src/compact/driver/terminal.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';
import { findFailedRun, RANDOM_COMMANDS, type RandomRuns } from './random-runs.ts';
import { type Judge, type Problem, tryCommands } from './seen.ts';

export interface Stage {
  /** The check's words if it passes. They follow "It". Stages in a row can share them. */
  goal: string;
  commands(pods: KubeObject[]): string[];
  judge: Judge;
  /** By default, the commands are judged together. */
  judgesEach?: boolean;
}

export interface Scenario extends Options {
  /** Starts all the parts, with these nodes. */
  nodes?: string[];
  setup?: string[];
  /** By default, the stage before stays in view, too. */
  showsOneStage?: boolean;
  stages: Stage[];
  /** These follow the stages, on new clusters. */
  random?: RandomRuns;
  /** The words after "Solved:". */
  outcome: string;
  /** Rewords a stage's problem, given the whole log. */
  explain?(problem: string, entries: Entry[]): string;
}

/** It stops at the first stage that goes wrong. */
export async function play(scenario: Scenario): Promise<void> {
  const { own, files, setup = [], stages, random } = scenario;
  const terminal = new Terminal(scenario);
  const entries = () => terminal.typed.flatMap((t) => t.entries);
  if (scenario.nodes) await terminal.startAll(scenario.nodes);
  for (const line of setup) await terminal.type(line);

  let folded = 0;
  let start = setup.length;
  for (const [at, stage] of stages.entries()) {
    folded = start;
    start = terminal.typed.length;
    if (scenario.showsOneStage) folded = start;
    const { commands, judge, judgesEach } = stage;
    const lines = commands(terminal.objects('Pod'));
    const batches = judgesEach ? lines.map((line) => [line]) : [lines];
    let problem: Problem | undefined;
    for (const batch of batches) problem ??= await tryCommands(terminal, batch, judge);
    if (!problem) continue;
    const words = scenario.explain?.(problem.words, entries()) ?? problem.words;
    return terminal.show({ folded, wrongRevision: problem.revision, ...verdict(scenario, at, words) });
  }

  const failed = random && (await findFailedRun(random, { own, files }));
  if (failed)
    return failed.terminal.show({
      folded: random.setup.filter((line) => line.startsWith('start')).length,
      wrongRevision: failed.problem.revision,
      ...verdict(scenario, stages.length, failed.problem.words),
    });
  // A short run that went well is shown whole.
  if (entries().length <= 12) folded = 0;
  terminal.show({ folded, ...verdict(scenario) });
}

function verdict(
  { stages, random, outcome }: Scenario,
  failedAt = Infinity,
  problem = '',
): { checks: Check[]; problem: string | undefined } {
  const goals = stages.map(({ goal }) => goal);
  if (random) goals.push(`stays correct for ${RANDOM_COMMANDS} random commands`);
  const checks = [...new Set(goals)].map((goal): Check => {
    if (goal === goals[failedAt]) return { passed: false, words: problem };
    const at = goals.lastIndexOf(goal);
    if (at > failedAt) return { passed: false, isUntried: true, words: `Not tried yet: it ${goal}.` };
    return { passed: true, words: `It ${goal}.`, ...(at === goals.length - 1 && { outcome }) };
  });
  return { checks, problem: problem.replace(/\. .*/, '.') || undefined };
}
