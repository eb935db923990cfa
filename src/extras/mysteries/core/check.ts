/**
 * Checks whether a mystery is solved. Runs are deterministic, so the check repeats the reader's commands on a copy of
 * the cluster. There it can let time pass, send requests and delete Pods. Like run.ts, this file runs in the sandbox.
 */
import { type Duration, type Micros, parseDuration } from '#engine';
import { replayCommand } from '../../../runtime/replay/rewind.ts';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import {
  describeLapse,
  describeMismatch,
  describeUnmetCondition,
  parseObjects,
  wasDeleted,
} from './conditions.ts';
import type { MysteryGoal } from './format.ts';
import {
  type ExecutedCommand,
  readUnchangedFields,
  runLine,
  type StartedMystery,
  startMystery,
} from './run.ts';
import { isAboutSettings, restoreSettings } from './settings.ts';
import type { MysteryVariant } from './variant.ts';

export interface GoalVerdict {
  readonly says: string;
  readonly met: boolean;
  /** Set if the goal can no longer be met, whatever the reader does. */
  readonly isLost?: true;
}

export interface MysteryVerdict {
  readonly solved: boolean;
  /** One verdict per goal, in the order of the mystery's file. */
  readonly goals: readonly GoalVerdict[];
  /** The simulated time until the goals were met on the copy. The reader's cluster takes about as long. */
  readonly waited: Micros;
}

/** The result of checking a goal once. */
interface GoalCheck {
  readonly met: boolean;
  readonly ran: ExecutedCommand;
  /** What's missing, if the goal isn't met. */
  readonly why?: string;
  /** Whether the failure is permanent. */
  readonly isForGood?: boolean;
}

export interface ExplainedGoal extends GoalCheck, GoalVerdict {
  readonly after: readonly ExecutedCommand[];
}

/**
 * A verdict with each goal's commands and output. It's only for the author, because they give the cause away.
 */
export interface ExplainedVerdict extends MysteryVerdict {
  readonly goals: readonly ExplainedGoal[];
}

/**
 * How long the goals have to stay met. A container that's about to fail its liveness probe looks healthy for
 * half a minute.
 */
const HOLDS_FOR = '45s';
const FIRST_PAUSE = parseDuration('5s');
/** Matches the fields that never return to an earlier value once they've changed. */
const IRREVERSIBLE_FIELD = /\.(uid|containerID)$/;

export async function checkMystery(
  variant: MysteryVariant,
  typed: readonly TypedCommand[],
): Promise<MysteryVerdict> {
  const started = await startMystery(variant);
  // Track the files from the terminal's editor. They only come attached to commands, so they're written to
  // disk below for the goal's commands.
  const edited = new Map<string, string>();
  for (const command of typed) {
    for (const [name, text] of Object.entries(command.files ?? {})) edited.set(name, text);
    const { files = {}, removed = [] } = (await replayCommand(started.cluster, command)) ?? {};
    for (const name of [...Object.keys(files), ...removed]) edited.delete(name);
  }
  for (const [name, stdin] of edited)
    await started.cluster.kubectl(`cat > ${name.replace(/[^\w./~-]/g, '\\$&')};`, { stdin });
  const { goals, ...verdict } = await evaluateGoals(started, variant);
  return {
    ...verdict,
    goals: goals.map(({ says, met, isLost }) => ({ says, met, ...(isLost && { isLost }) })),
  };
}

/**
 * Checks all goals, and retries until the mystery's timeout (`patience`). This changes the cluster, so only
 * use it on a disposable one.
 */
export async function evaluateGoals(
  started: StartedMystery,
  variant: MysteryVariant,
): Promise<ExplainedVerdict> {
  const { cluster } = started;
  if (!isAboutSettings(variant)) await restoreSettings(started);
  const latestChecks = new Map<MysteryGoal, GoalCheck>();
  const lost = new Set<MysteryGoal>();
  const findUnmet = async (goals: readonly MysteryGoal[]): Promise<MysteryGoal[]> => {
    for (const goal of goals) {
      const check = await checkGoalOnce(goal, started, variant);
      // Only the first check can mark a goal as lost. Later ones see a future that the reader can still
      // prevent.
      if (check.isForGood && !latestChecks.has(goal) && !goal.after) lost.add(goal);
      latestChecks.set(goal, check);
    }
    return goals.filter((goal) => !latestChecks.get(goal)?.met);
  };
  const waitFor = async (goals: readonly MysteryGoal[]): Promise<MysteryGoal[]> => {
    const deadline = cluster.now + parseDuration(variant.patience as Duration);
    let unmet = await findUnmet(goals);
    for (let pause: number = FIRST_PAUSE; unmet.length > 0 && cluster.now < deadline; pause *= 3) {
      await cluster.sleep(Math.min(pause, deadline - cluster.now) as Micros);
      unmet = await findUnmet(unmet);
    }
    return unmet;
  };

  const startedAt = cluster.now;
  const immediateGoals = variant.goal.filter(({ after }) => !after);
  const unmet = await waitFor(immediateGoals);
  const waited = (cluster.now - startedAt) as Micros;
  if (unmet.length === 0) await cluster.sleep(HOLDS_FOR);
  await findUnmet(immediateGoals.filter((goal) => !unmet.includes(goal)));
  const goals: ExplainedGoal[] = [];
  for (const goal of variant.goal) {
    const after: ExecutedCommand[] = [];
    for (const line of goal.after ?? []) after.push(await runLine(cluster, line));
    if (goal.after) await waitFor([goal]);
    goals.push({
      says: goal.says,
      after,
      ...(latestChecks.get(goal) as GoalCheck),
      ...(lost.has(goal) && { isLost: true }),
    });
  }
  return { solved: goals.every(({ met }) => met), goals, waited };
}

async function checkGoalOnce(
  goal: MysteryGoal,
  started: StartedMystery,
  variant: MysteryVariant,
): Promise<GoalCheck> {
  const { cluster, before, handedOverAt } = started;
  if (goal.request !== undefined) {
    const ran = await runLine(cluster, goal.request);
    if ((ran.exitCode !== 0) !== (goal.fails ?? false))
      return { met: false, ran, why: goal.fails ? 'It should fail.' : 'It should succeed.' };
    if (!ran.output.includes(goal.prints ?? ''))
      return { met: false, ran, why: `It should print: ${goal.prints}` };
    return { met: true, ran };
  }
  const { stdout, stderr, exitCode } = await cluster.kubectl(`get ${goal.object} --ignore-not-found -o json`);
  const ran = { line: `kubectl get ${goal.object}`, output: stderr, exitCode };
  const objects = parseObjects(stdout);
  const since = cluster.trace.events.slice(handedOverAt);
  const lapse = (goal.always ? objects : [])
    .map((object) => describeLapse(object, goal.always, since))
    .find(Boolean);
  let why = exitCode === 0 ? describeUnmetCondition(objects, goal) : 'It should succeed.';
  for (const object of goal.always ? objects : []) why ??= describeMismatch(object, goal.always);
  why ??= lapse;
  const mustStay = goal.always !== undefined || goal.unchanged?.includes('.metadata.uid') === true;
  let isForGood = lapse !== undefined || (mustStay && wasDeleted(goal, since));
  if (!why && goal.unchanged?.length) {
    const [was, is] = [before[variant.goal.indexOf(goal)], await readUnchangedFields(cluster, goal)];
    if (was === undefined) why = '“unchanged” can’t read these fields after the setup.';
    else if (was !== is) why = `The fields were ${was}, and now they’re ${is}.`;
    isForGood ||= was !== undefined && goal.unchanged.every((path) => IRREVERSIBLE_FIELD.test(path));
  }
  return why ? { met: false, ran, why, isForGood } : { met: true, ran };
}
