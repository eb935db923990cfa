import type { Client } from './client.ts';
import type { KubeObject } from './objects.ts';

/**
 * Whenever something changes in `own` or in `other`, this
 * calls `work` for each object in `own`, one after the other.
 */
export async function loop(
  api: Client,
  { own, other }: { own: string; other: string },
  work: (object: KubeObject) => Promise<void>,
): Promise<void> {
  let hasNews = false;
  let isWorking = false;

  async function wake(): Promise<void> {
    hasNews = true;
    // The round that's under way will go around once more.
    if (isWorking) return;
    isWorking = true;
    while (hasNews) {
      hasNews = false;
      for (const object of await api.list(own))
        await work(object).catch(api.onError);
    }
    isWorking = false;
  }

  await Promise.all([
    api.watch(`${own}?watch=true`, wake),
    api.watch(`${other}?watch=true`, wake),
  ]);
}
