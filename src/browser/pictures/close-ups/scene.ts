/**
 * A scene is the data that a close-up extracts from a run. It's plain JSON, so the build can embed it in the
 * page.
 */

import { type ReaderCall, readCalls } from '../../../explain/questions/calls.ts';
import { readPodHistories } from '../../../explain/questions/pod-history.ts';
import { podsOf } from '../../../explain/questions/requests.ts';
import { nameOf, type Run } from '../../../explain/questions/run.ts';
import { hasPodFailed, listFailures } from '../../../explain/why/causes/diagnose-run.ts';
import type { PodMoment } from '../../state/run/run.ts';
import { BUSY_DAY, type CloseUp, type Goal, type Stop, VIEW_SEPARATOR } from './close-up.ts';
import { describeWherePodStopped } from './where-it-stopped.ts';

export interface Scene {
  readonly subjects: readonly string[];
  /** The Pod or command to draw. Undefined until there's a run. */
  readonly subject?: string;
  /** Whether the subject is one of several Pods, and not the one that the step's tasks are about. */
  readonly isAside?: true;
  /** The part of the run that's selected, such as one container. Each close-up has its own values. */
  readonly view?: string;
  /** The result of `CloseUp.read`. Undefined if the subject never reached the step. */
  readonly facts?: unknown;
  /** A sentence that explains why there are no `facts`. */
  readonly stopped?: string;
  /** Whether the Pod bypassed the step, as opposed to stopping before it. */
  readonly isSkipped?: true;
  /** Whether any of the run's Pods has failed, even if it isn't the subject. */
  readonly hasFailure?: true;
  readonly calls?: readonly ReaderCall[];
  /** The names of the drawing's `Part`s that an edit on an earlier step has changed. */
  readonly outlined?: readonly string[];
  /** Where the Pod is at each stop. Only prebuilt scenes have this, as they come without their run. */
  readonly moments?: readonly PodMoment[];
}

interface SceneSource {
  readonly closeUp: CloseUp;
  readonly run: Run;
}

/** What each scene was built from. It isn't part of the scene, which has to stay small and plain. */
const sources = new WeakMap<Scene, SceneSource>();

/** Returns what a scene was built from, or undefined for a scene that came with the page. */
export const sourceOf = (scene: Scene): SceneSource | undefined => sources.get(scene);

/** Returns a copy of a scene that lets the reader pick more subjects. */
export function withSubjects(scene: Scene, subjects: readonly string[]): Scene {
  const copy = { ...scene, subjects: [...new Set([...scene.subjects, ...subjects])] };
  const source = sourceOf(scene);
  if (source) sources.set(copy, source);
  return copy;
}

/**
 * Chooses a subject, and builds its scene from a run.
 * @param picked the subject that the reader picked, which this run may not have
 * @param named the default subject of the step or exercise
 */
export function buildScene(
  closeUp: CloseUp,
  run: Run,
  picked?: string,
  named = closeUp.subject,
  isEdited = false,
): Scene {
  const [wanted, view] = picked?.split(VIEW_SEPARATOR) ?? [];
  const subjects = closeUp.subjects?.(run, view) ?? podsOf(run);
  const calls = closeUp.calls?.(run, view) ?? readCalls(run);
  const matches = subjects.includes(BUSY_DAY) ? [BUSY_DAY] : findMatches(subjects, named);
  const subject =
    subjects.find((each) => each === wanted) ?? chooseSubject(run, matches[0] ? matches : subjects);
  const isAside =
    subjects.length > 1 &&
    matches[0] !== BUSY_DAY &&
    !matches.includes(subject) &&
    podsOf(run).includes(subject);
  const facts = closeUp.read(run, subject, isEdited, view);
  const skipped = facts === undefined ? closeUp.skipped?.(run, subject) : undefined;
  const scene: Scene = {
    subjects,
    subject,
    ...(isAside && { isAside }),
    ...(view && { view }),
    calls,
    ...(!subjects.includes(BUSY_DAY) && hasPodFailed(run) && { hasFailure: true }),
    ...(skipped && { isSkipped: true }),
    ...(facts === undefined ? { stopped: skipped ?? describeWherePodStopped(run, subject) } : { facts }),
  };
  sources.set(scene, { closeUp, run });
  return scene;
}

/** Returns the subjects that match a pattern, in which `*` stands for any text. */
function findMatches(subjects: readonly string[], named: string): string[] {
  const pattern = new RegExp(`^${named.replace(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`, 's');
  return subjects.filter((each) => pattern.test(each) || pattern.test(nameOf(each)));
}

/** Returns a Pod that has failed, or else the first Pod or the last command. Returns '' if there's none. */
function chooseSubject(run: Run, candidates: readonly string[]): string {
  const pods = readPodHistories(run).filter(({ key }) => candidates.includes(key));
  return (pods.find((pod) => listFailures(run, pod).length > 0) ?? pods[0])?.key ?? candidates.at(-1) ?? '';
}

export const meetsGoal = (goal: Goal<unknown> | undefined, { facts, hasFailure, isAside }: Scene): boolean =>
  facts !== undefined && !isAside && !(hasFailure && goal?.needsWorkingPods) && (goal?.isMet(facts) ?? false);

export const findingOf = (goal: Goal<unknown> | undefined, { facts }: Scene): string | undefined =>
  typeof goal?.finding === 'function' ? goal.finding(facts) : goal?.finding;

export const stopsOf = (closeUp: CloseUp, { facts }: Scene): readonly Stop[] =>
  facts === undefined ? [] : closeUp.stops(facts);

/** The stop that the picture is moving to, or rests at. */
export const stopAt = (time: number): number => Math.ceil(time - 0.001);

/**
 * Returns the call to the reader's function to show at `time`. The move to a stop is split evenly among its
 * calls, and the last call stays visible at the stop.
 */
export function callAt(stops: readonly Stop[], { calls = [] }: Scene, time: number): ReaderCall | undefined {
  const index = stopAt(time);
  const played = calls.filter((call) => stops[index]?.plays?.(call));
  return played[Math.min(played.length - 1, Math.floor((time - index + 1) * played.length))];
}
