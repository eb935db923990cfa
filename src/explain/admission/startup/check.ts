/**
 * Checks whether a Pod still runs after a mutating rule has changed it. This is the entry of startup.js.
 *
 * 1. start-pod.ts starts the changed Pod. If that fails, it also starts the original.
 * 2. A new failure counts if known.ts says that it can't come from our simulation.
 * 3. Otherwise, needs.ts lists what the change asks of the reader's cluster.
 *
 * No result says that a Pod starts, because real programs fail in many ways that ours don't.
 */
import { type Container, display, host, readFile } from '#engine';
import { type ChangedPod, containersOf, type Provided } from './changed-pods.ts';
import { hasKnownImage, type Unknown, unknownIn } from './known.ts';
import { newNeedsOf } from './needs.ts';
import { type StartFailure, startPod } from './start-pod.ts';

export type Startup =
  | ({ readonly kind: 'fails' } & StartFailure)
  | { readonly kind: 'needs'; readonly needs: readonly string[] }
  /** A `broken` Pod fails without the change, too. With `cluster`, it fails in a way that may only happen on ours. */
  | { readonly kind: 'unknown'; readonly why: Unknown | 'broken' | 'cluster' }
  | { readonly kind: 'quiet' };

export interface StartupQuestion {
  readonly pods: readonly ChangedPod[];
  readonly provided: readonly Provided[];
}

/** Reads a `StartupQuestion` as JSON, and displays a `Startup` for each of its Pods. */
export async function showStartups(file: string): Promise<void> {
  const { pods, provided }: StartupQuestion = JSON.parse(readFile(file));
  for (const pod of pods) {
    // The page can cancel the check here, and keep the worker.
    await host.checkpoint?.();
    display({ startup: await checkStartup(pod, provided) });
  }
}

export async function checkStartup(change: ChangedPod, provided: readonly Provided[]): Promise<Startup> {
  const { before, after } = change;
  const unknown = unknownIn(after);
  const mayBeRefused = (container: Container): boolean =>
    hasKnownImage(container) &&
    { ...after.spec.securityContext, ...container.securityContext }.runAsNonRoot === true;
  const guarded = containersOf(after).filter(mayBeRefused);
  const failures = !unknown || guarded.length > 0 ? await startPod(after) : [];
  const old = failures.length > 0 ? await startPod(before) : [];
  const isOld = ({ container, exitCode, reason }: StartFailure): boolean =>
    old.some(
      (each) =>
        !each.container ||
        (each.container === container && each.reason === reason && each.exitCode === exitCode),
    );
  const fresh = failures.filter((failure) => !isOld(failure));
  const certain = fresh.find(({ container, exitCode, message }) =>
    exitCode === undefined
      ? /runAsNonRoot|non-root policy/.test(message) && guarded.some(({ name }) => name === container)
      : !unknown,
  );
  if (certain) return { kind: 'fails', ...certain };
  const needs = newNeedsOf(change, provided);
  if (needs.length > 0) return { kind: 'needs', needs };
  if (unknown) return { kind: 'unknown', why: unknown };
  if (failures.length === 0) return { kind: 'quiet' };
  return { kind: 'unknown', why: fresh.length > 0 ? 'cluster' : 'broken' };
}
