/**
 * Checks whether a Pod still runs after a mutating rule has changed it. This is the entry of startup.js.
 *
 * 1. watch-pod.ts runs the changed Pod. If that fails, it also runs the original.
 * 2. A new failure counts if known.ts says that it can't come from our simulation.
 * 3. Otherwise, needs.ts lists what the change asks of the reader's cluster.
 *
 * Four failures count even if the Pod has unknown parts. With a known image: a mount that hides its program,
 * and a refusal because of `runAsNonRoot`. With any image: a memory limit below 1Mi, such as `128m`, and an
 * added container that never exits, in a Job or among the init containers.
 *
 * No result promises that a Pod works, because real programs fail in many ways that ours don't.
 */

import { deepEqual } from '@one-pod/simulator/api/object.ts';
import { quantityValue } from '@one-pod/simulator/api/quantities.ts';
import { type Container, display, type Pod, readFile } from '#engine';
import { type ChangedPod, containersOf, type ProvidedObject } from './changed-pods.ts';
import { findEndlessAddition, findEndlessInitAddition, neverExits } from './endless-containers.ts';
import { findHiddenProgram } from './hidden-programs.ts';
import {
  findUnknownInProbe,
  findUnknownPart,
  hasKnownImage,
  passesAnyProbe,
  type UnknownPart,
} from './known.ts';
import { findNewNeeds } from './needs.ts';
import { lowestLimitIn, type StartFailure } from './start-failure.ts';
import type { StartupWait } from './waits.ts';
import { type PodWatchResult, watchPod } from './watch-pod.ts';

/**
 * Why the check is inconclusive. In addition to the reasons in known.ts:
 * - `broken`: the Pod also fails without the change.
 * - `cluster`: the failure may only happen on the simulated cluster.
 * - `slow`: the Pod would have to be watched for longer than the limit.
 * - `memory`: the real program may need more memory than the simulated one.
 */
export type StartupDoubt = UnknownPart | 'broken' | 'cluster' | 'slow' | 'memory';

export type StartupResult =
  | ({ readonly kind: 'fails' } & StartFailure)
  | { readonly kind: 'needs'; readonly needs: readonly string[] }
  | { readonly kind: 'unknown'; readonly why: StartupDoubt }
  /** No new problem appeared while the Pod was watched for `minutes`. */
  | {
      readonly kind: 'quiet';
      readonly minutes: number;
      /** The name of an added container that never exits. */
      readonly endlessContainer?: string;
    };

export interface StartupQuestion {
  readonly pods: readonly ChangedPod[];
  readonly provided: readonly ProvidedObject[];
}

/** Reads a `StartupQuestion` from a JSON file, and displays a `StartupResult` for each of its Pods. */
export async function showStartups(file: string): Promise<void> {
  const { pods, provided }: StartupQuestion = JSON.parse(readFile(file));
  for (const pod of pods) display({ startup: await checkStartup(pod, provided) });
}

export async function checkStartup(
  change: ChangedPod,
  provided: readonly ProvidedObject[],
): Promise<StartupResult> {
  const hidden = findHiddenProgram(change);
  if (hidden) return { kind: 'fails', ...hidden };
  const unknown = findUnknownPart(change.after);
  const verdict: StartupResult =
    unknown && !mayFailWithAnyProgram(change.after)
      ? { kind: 'unknown', why: unknown }
      : await compareStartups(change);
  if (verdict.kind === 'fails') return verdict;
  const endlessInit = findEndlessInitAddition(change);
  if (endlessInit)
    return { kind: 'fails', symptom: 'init', container: endlessInit, reason: 'Init', message: '' };
  const endlessContainer = findEndlessAddition(change);
  if (endlessContainer && change.isJob && !change.before.spec.containers.some(neverExits))
    return {
      kind: 'fails',
      symptom: 'unfinished',
      container: endlessContainer,
      reason: 'NotReady',
      message: '',
    };
  const needs = findNewNeeds(change, provided);
  if (needs.length > 0) return { kind: 'needs', needs };
  if (unknown) return { kind: 'unknown', why: unknown };
  return verdict.kind === 'quiet' && endlessContainer ? { ...verdict, endlessContainer } : verdict;
}

/** Whether a memory limit is below 1Mi, which is too little for runc to create any container. */
const isTinyLimit = (limit = ''): boolean => limit !== '' && quantityValue(limit) < 2 ** 20;

const mayBeRefused = (container: Container, { spec }: Pod): boolean =>
  hasKnownImage(container) && { ...spec.securityContext, ...container.securityContext }.runAsNonRoot === true;

const mayFailWithAnyProgram = (pod: Pod): boolean =>
  isTinyLimit(lowestLimitIn(pod)) || containersOf(pod).some((container) => mayBeRefused(container, pod));

async function compareStartups(change: ChangedPod): Promise<StartupResult> {
  const { before, after } = change;
  const now = await watchPod(after);
  const gaps = now.notes.filter(doubtInNote);
  const old = now.failures.length + gaps.length > 0 ? await watchPod(before) : now;
  // Not finishing is only a failure if the original Pod ran to completion.
  const failures = now.failures.filter(({ symptom }) => symptom !== 'unfinished' || old.hasSucceeded);
  const newFailures = failures.filter((failure) => !hasFailure(old, failure));
  const certain = newFailures.find((failure) => !doubtAbout(failure, after));
  if (certain) return { kind: 'fails', ...certain };
  const why =
    (newFailures[0] && doubtAbout(newFailures[0], after)) ??
    (failures.length > 0 ? 'broken' : undefined) ??
    (now.late.some((wait) => !isUnchangedEnd(wait, change)) ? 'slow' : undefined) ??
    doubtInNote(gaps.find((note) => !old.notes.includes(note))) ??
    (hasNewUntestableProbe(change) ? 'image' : undefined);
  return why ? { kind: 'unknown', why } : { kind: 'quiet', minutes: now.minutes };
}

/**
 * Whether a watched Pod had the given failure. Also true if that Pod never reached its main containers,
 * because their failures would have stayed hidden.
 */
const hasFailure = (
  { failures }: PodWatchResult,
  { container, symptom, reason, exitCode, probe }: StartFailure,
): boolean =>
  failures.some(
    (each) =>
      !each.container ||
      each.symptom === 'init' ||
      deepEqual(
        [each.container, each.symptom, each.reason, each.exitCode, each.probe],
        [container, symptom, reason, exitCode, probe],
      ),
  );

/** Returns the reason to distrust a failure, or undefined if the Pod would fail this way on any cluster. */
function doubtAbout(failure: StartFailure, pod: Pod): StartupDoubt | undefined {
  const { symptom, reason, message, exitCode, probe, limit } = failure;
  const container = containerIn(pod, failure.container);
  if (isTinyLimit(limit)) return undefined;
  if (container && /runAsNonRoot|non-root policy/.test(message) && mayBeRefused(container, pod))
    return undefined;
  const unknown = findUnknownPart(pod);
  if (unknown) return unknown;
  if (probe) return findUnknownInProbe(container?.[`${probe}Probe`] ?? {}, message, pod);
  if (!container) return limit || reason === 'DeadlineExceeded' ? undefined : 'cluster';
  const { postStart } = container.lifecycle ?? {};
  const inHook = postStart && !postStart.sleep && findUnknownInProbe(postStart, message, pod);
  return inHook || (symptom || limit || exitCode !== undefined ? undefined : 'cluster');
}

function doubtInNote(note = ''): StartupDoubt | undefined {
  if (note.includes('simulate how much memory')) return 'memory';
  return note.includes('simulate the program') ? 'command' : undefined;
}

/**
 * Whether a wait is for an exit or a deadline that the original Pod had too, such as the end of `sleep 3600`.
 */
function isUnchangedEnd({ container: name, isEnd }: StartupWait, { before, after }: ChangedPod): boolean {
  const causeIn = (pod: Pod): unknown =>
    name ? [containerIn(pod, name)?.command, containerIn(pod, name)?.args] : pod.spec.activeDeadlineSeconds;
  return isEnd === true && deepEqual(causeIn(before), causeIn(after));
}

/**
 * Whether the change affects a probe that can't be tested, because the simulated program passes any probe.
 */
function hasNewUntestableProbe({ before, after }: ChangedPod): boolean {
  const probesOf = (container: Container | undefined): unknown[] => [
    container?.startupProbe,
    container?.livenessProbe,
    container?.readinessProbe,
  ];
  return containersOf(after)
    .filter((container) => hasKnownImage(container) && passesAnyProbe(container))
    .some((container) => !deepEqual(probesOf(container), probesOf(containerIn(before, container.name))));
}

const containerIn = (pod: Pod, name: string | undefined): Container | undefined =>
  containersOf(pod).find((container) => container.name === name);
