/** Keeps a hook from answering a real API server with what it finds in the program's simulated cluster. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { Cluster } from '#engine';
import type { ProgramRun } from '../program.ts';
import { UserError } from '../user-error.ts';

const reviews = new AsyncLocalStorage<{ readonly hook: string; error?: UserError }>();

const errorFor = (hook: string, call: string): UserError =>
  new UserError(
    `The hook "${hook}" calls ${call}. That's the book's simulated cluster, so the hook wouldn't see your real objects. Decide from the request alone, or look them up with a Kubernetes client.`,
  );

/**
 * Throws a UserError if a hook called a simulated cluster while the program ran. Also patches the clusters'
 * methods, so that calling one during a real admission review fails that review.
 */
export function refuseClusterUse({ clusters }: ProgramRun): void {
  const [use] = clusters.flatMap(({ trace }) => trace.ofKind('hook.queried'));
  if (use) throw errorFor(use.data.hook, use.data.call);
  for (const [name, { value: method }] of Object.entries(
    Object.getOwnPropertyDescriptors(Cluster.prototype),
  )) {
    if (typeof method !== 'function' || name === 'constructor' || name === 'sleep') continue;
    for (const cluster of clusters)
      Reflect.set(cluster, name, (...args: unknown[]): unknown => {
        const review = reviews.getStore();
        if (!review) return Reflect.apply(method, cluster, args);
        review.error = errorFor(review.hook, `cluster.${name}(…)`);
        throw review.error;
      });
  }
}

/** Rejects if `answer` uses a simulated cluster, even if the hook catches that error. */
export const withoutCluster = <T>(hook: string, answer: () => Promise<T>): Promise<T> =>
  reviews.run({ hook }, async () => {
    const response = await answer();
    const error = reviews.getStore()?.error;
    if (error) throw error;
    return response;
  });
