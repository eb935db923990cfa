/**
 * Checks whether a Pod still runs after a mutating rule has changed it. This is the entry of startup.js.
 *
 * 1. watch-pod.ts runs the changed Pod. If that fails, it also runs the original.
 * 2. A new failure counts if known.ts says that it can't come from our simulation.
 * 3. Otherwise, needs.ts lists what the change asks of the reader's cluster.
 *
 * No result promises that a Pod works, because real programs fail in many ways that ours don't.
 */
import { type Container, display, type Pod, readFile } from '#engine';
import { deepEqual } from '../../../engine/api/object.ts';
import { quantityValue } from '../../../engine/api/quantities.ts';
import { type ChangedPod, containersOf, type Provided } from './changed-pods.ts';
import { lowestLimitIn, type StartFailure } from './failures.ts';
import { hasKnownImage, passesAnyProbe, type Unknown, unknownIn, unknownInCheck } from './known.ts';
import { newNeedsOf } from './needs.ts';
import type { Wait } from './waits.ts';
import { type Watch, watchPod } from './watch-pod.ts';

/**
 * Why we can't tell. A `broken` Pod fails without the change, too. With `cluster`, it fails in a way that may only
 * happen on ours. A `slow` Pod needs a longer watch than we allow. With `memory`, the real program may need more.
 */
export type Doubt = Unknown | 'broken' | 'cluster' | 'slow' | 'memory';

export type Startup =
  | ({ readonly kind: 'fails' } & StartFailure)
  | { readonly kind: 'needs'; readonly needs: readonly string[] }
  | { readonly kind: 'unknown'; readonly why: Doubt }
  /** We watched the Pod for this long, and saw no new problem. */
  | { readonly kind: 'quiet'; readonly minutes: number };

export interface StartupQuestion {
  readonly pods: readonly ChangedPod[];
  readonly provided: readonly Provided[];
}

/** Reads a `StartupQuestion` as JSON, and displays a `Startup` for each of its Pods. */
export async function showStartups(file: string): Promise<void> {
  const { pods, provided }: StartupQuestion = JSON.parse(readFile(file));
  for (const pod of pods) display({ startup: await checkStartup(pod, provided) });
}

export async function checkStartup(change: ChangedPod, provided: readonly Provided[]): Promise<Startup> {
  const unknown = unknownIn(change.after);
  const verdict: Startup =
    unknown && !mayFailWithAnyProgram(change.after)
      ? { kind: 'unknown', why: unknown }
      : await compare(change);
  if (verdict.kind === 'fails') return verdict;
  const needs = newNeedsOf(change, provided);
  if (needs.length > 0) return { kind: 'needs', needs };
  return unknown ? { kind: 'unknown', why: unknown } : verdict;
}

/** runc needs more memory than this to create a container, whatever its image is. */
const isTiny = (limit = ''): boolean => limit !== '' && quantityValue(limit) < 2 ** 20;

const mayBeRefused = (container: Container, { spec }: Pod): boolean =>
  hasKnownImage(container) && { ...spec.securityContext, ...container.securityContext }.runAsNonRoot === true;

const mayFailWithAnyProgram = (pod: Pod): boolean =>
  isTiny(lowestLimitIn(pod)) || containersOf(pod).some((container) => mayBeRefused(container, pod));

async function compare(change: ChangedPod): Promise<Startup> {
  const { before, after } = change;
  const now = await watchPod(after);
  const gaps = now.notes.filter(doubtInNote);
  const old = now.failures.length + gaps.length > 0 ? await watchPod(before) : now;
  // A Pod whose containers never all exit isn't meant to finish.
  const failures = now.failures.filter(({ symptom }) => symptom !== 'unfinished' || old.hasSucceeded);
  const fresh = failures.filter((failure) => !isIn(old, failure));
  const certain = fresh.find((failure) => !doubtAbout(failure, after));
  if (certain) return { kind: 'fails', ...certain };
  const why =
    (fresh[0] && doubtAbout(fresh[0], after)) ??
    (failures.length > 0 ? 'broken' : undefined) ??
    (now.late.some((wait) => !isOldEnd(wait, change)) ? 'slow' : undefined) ??
    doubtInNote(gaps.find((note) => !old.notes.includes(note))) ??
    (hasNewBlindProbe(change) ? 'image' : undefined);
  return why ? { kind: 'unknown', why } : { kind: 'quiet', minutes: now.minutes };
}

/** A Pod that never gets as far as its containers hides all of their failures. */
const isIn = ({ failures }: Watch, { container, symptom, reason, exitCode, probe }: StartFailure): boolean =>
  failures.some(
    (each) =>
      !each.container ||
      each.symptom === 'init' ||
      deepEqual(
        [each.container, each.symptom, each.reason, each.exitCode, each.probe],
        [container, symptom, reason, exitCode, probe],
      ),
  );

/** Undefined if the Pod would fail like this on any cluster. */
function doubtAbout(failure: StartFailure, pod: Pod): Doubt | undefined {
  const { symptom, reason, message, exitCode, probe, limit } = failure;
  const container = containerIn(pod, failure.container);
  if (isTiny(limit)) return undefined;
  if (container && /runAsNonRoot|non-root policy/.test(message) && mayBeRefused(container, pod))
    return undefined;
  const unknown = unknownIn(pod);
  if (unknown) return unknown;
  if (probe) return unknownInCheck(container?.[`${probe}Probe`] ?? {}, message, pod);
  if (!container) return limit || reason === 'DeadlineExceeded' ? undefined : 'cluster';
  const { postStart } = container.lifecycle ?? {};
  const inHook = postStart && !postStart.sleep && unknownInCheck(postStart, message, pod);
  return inHook || (symptom || limit || exitCode !== undefined ? undefined : 'cluster');
}

function doubtInNote(note = ''): Doubt | undefined {
  if (note.includes('simulate how much memory')) return 'memory';
  return note.includes('simulate the program') ? 'command' : undefined;
}

/** The Pod's own `sleep 3600` ends late with or without the change. */
function isOldEnd({ container: name, isEnd }: Wait, { before, after }: ChangedPod): boolean {
  const causeIn = (pod: Pod): unknown =>
    name ? [containerIn(pod, name)?.command, containerIn(pod, name)?.args] : pod.spec.activeDeadlineSeconds;
  return isEnd === true && deepEqual(causeIn(before), causeIn(after));
}

function hasNewBlindProbe({ before, after }: ChangedPod): boolean {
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
