/** Plays a mystery (a broken cluster to repair) for its author, to check that it works as its file says. */
import type { TraceEvent, UntracedWrite } from '#engine';
import { type ExplainedGoal, evaluateGoals } from './check.ts';
import { type ExecutedCommand, runLine, startMystery } from './run.ts';
import { findTyposInGoal, findTyposInSymptom } from './typos.ts';
import type { MysteryVariant } from './variant.ts';

export interface MysteryPlaytest {
  /** The commands from `symptom`, `find`, `fix` and the goals, with their output. */
  readonly transcript: readonly ExecutedCommand[];
  readonly flaws: readonly string[];
  /** The wrong fixes that were rightly rejected, each with the goals that it misses. */
  readonly rejected: readonly { readonly lines: readonly string[]; readonly misses: readonly string[] }[];
  /** The trace before the reader's first command. */
  readonly untilSymptom: {
    readonly events: readonly TraceEvent[];
    readonly untraced: readonly UntracedWrite[];
  };
}

/**
 * Checks that one version of a mystery starts unsolved, that its fix solves it, and that its wrong fixes
 * don't. Rejects if the setup fails.
 * @param onStage called before each stage, such as "trying the fix"
 */
export async function playtestMystery(
  variant: MysteryVariant,
  onStage?: (stage: string) => void,
): Promise<MysteryPlaytest> {
  const { causes } = variant;
  const flaws: string[] = [];
  const goalsMissedBy = async (lines: readonly string[]): Promise<string[]> => {
    const started = await startMystery(variant);
    for (const line of lines) {
      const { output, exitCode } = await runLine(started.cluster, line);
      if (exitCode !== 0) flaws.push(`“${line}” fails:\n${output}`);
    }
    return (await evaluateGoals(started, variant)).goals.filter(({ met }) => !met).map(({ says }) => says);
  };

  onStage?.('setting up');
  const started = await startMystery(variant);
  const { cluster } = started;
  const transcript = [...started.symptom];
  const untilSymptom = { events: [...cluster.trace.events], untraced: [...cluster.trace.untraced] };
  onStage?.('trying the fix');
  // One fault can hide the next, so each is fixed before the next is looked for.
  for (const { find, fix } of causes) {
    for (const { run, shows = '' } of find) {
      const ran = await runLine(cluster, run);
      transcript.push(ran);
      if (!ran.output.includes(shows)) flaws.push(`“${run}” doesn’t show “${shows}”:\n${ran.output}`);
    }
    for (const line of fix) {
      const ran = await runLine(cluster, line);
      transcript.push(ran);
      if (ran.exitCode !== 0) flaws.push(`“${line}” fails:\n${ran.output}`);
    }
  }
  if (causes.some(({ fix }) => fix.length === 0)) flaws.push('There’s no “fix” to try.');
  else {
    const { goals, solved } = await evaluateGoals(started, variant);
    for (const [index, goal] of variant.goal.entries()) {
      const checked = goals[index] as ExplainedGoal;
      transcript.push(...checked.after, checked.ran);
      flaws.push(
        ...(checked.met ? await findTyposInGoal(cluster, goal, checked) : [describeMissedGoal(checked)]),
      );
    }
    if (solved) flaws.push(...(await findTyposInSymptom(cluster, started.symptom)));
  }

  onStage?.('checking the goal without a fix');
  if ((await goalsMissedBy([])).length === 0) flaws.push('It’s solved without any fix.');
  const rejected: MysteryPlaytest['rejected'][number][] = [];
  for (const wrong of causes)
    for (const lines of [wrong.wrongFix, ...(wrong.cheats ?? [])].filter(({ length }) => length > 0)) {
      onStage?.('trying a wrong fix');
      const misses = await goalsMissedBy(causes.flatMap((cause) => (cause === wrong ? lines : cause.fix)));
      if (misses.length > 0) rejected.push({ lines, misses });
      else flaws.push(`The wrong fix counts as a solution: ${lines.join('; ')}`);
    }
  return { transcript, flaws: [...new Set(flaws)], rejected, untilSymptom };
}

function describeMissedGoal({ says, after, ran, why }: ExplainedGoal): string {
  const shown = [...after, ran].map(({ line, output }) => `$ ${line}\n${output}`.trimEnd());
  return [`The fix doesn’t reach the goal “${says}”`, ...shown, why].join('\n');
}
