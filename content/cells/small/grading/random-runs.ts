/** Looks for a short run in which an answer breaks a rule. */

import { type Options, Terminal } from '../../../../src/compact/driver/terminal.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';
import { type Judge, type Problem, tryCommands } from './seen.ts';

const RUNS = 4;
const COMMANDS_PER_RUN = 12;
export const RANDOM_COMMANDS = RUNS * COMMANDS_PER_RUN;

export type Choose = <Item>(items: readonly Item[]) => Item;

export interface RandomRuns {
  setup: string[];
  /** Makes up a command for a cluster with these objects. */
  next(choose: Choose, objects: KubeObject[]): string;
  /** Checks the exercise's rules after each command. */
  judge: Judge;
}

export interface FailedRun {
  terminal: Terminal;
  problem: Problem;
  /** One for each command, up to the one that went wrong. */
  seeds: number[];
}

export async function findFailedRun(runs: RandomRuns, options: Options): Promise<FailedRun | undefined> {
  async function run(seeds: number[]): Promise<FailedRun | undefined> {
    const terminal = new Terminal(options);
    const early = await tryCommands(terminal, runs.setup, runs.judge);
    if (early) return { terminal, problem: early, seeds: [] };
    for (const [at, seed] of seeds.entries()) {
      const line = runs.next(chooser(seed), terminal.store.list());
      const problem = await tryCommands(terminal, [line], runs.judge);
      if (problem) return { terminal, problem, seeds: seeds.slice(0, at + 1) };
    }
    return undefined;
  }

  const seeds = [...Array(RANDOM_COMMANDS).keys()];
  let failed: FailedRun | undefined;
  while (!failed && seeds.length > 0) failed = await run(seeds.splice(0, COMMANDS_PER_RUN));
  // A part that runs away takes too long to try many times.
  if (!failed || failed.terminal.store.revision > 100) return failed;
  // Leave out each command that the failure doesn't need.
  for (const seed of failed.seeds.slice(0, -1).reverse())
    failed = (await run(failed.seeds.filter((s) => s !== seed))) ?? failed;
  return failed;
}

/** The same seed makes the same choices in every browser. */
function chooser(seed: number): Choose {
  let state = seed;
  return (items) => {
    for (let round = 0; round < 3; round++) state = Math.imul((state ^ (state >>> 15)) + 1, 0x9e3779b1);
    return items[(state >>> 16) % items.length] as never;
  };
}
