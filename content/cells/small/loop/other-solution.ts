import type { Client } from '../../../../src/compact/client.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';

/**
 * Whenever something changes in `own` or in `other`, this
 * calls `work` for each object in `own`, one after the other.
 */
export async function loop(
  api: Client,
  { own, other }: { own: string; other: string },
  work: (object: KubeObject) => Promise<void>,
): Promise<void> {
  async function round(): Promise<void> {
    for (const object of await api.list(own))
      await api.attempt(() => work(object));
  }

  let isBusy = false;
  let hasNews = false;
  async function wake(): Promise<void> {
    hasNews = true;
    if (isBusy) return;
    isBusy = true;
    while (hasNews) {
      hasNews = false;
      await round();
    }
    isBusy = false;
  }

  await Promise.all([
    api.watch(`${own}?watch=true`, wake),
    api.watch(`${other}?watch=true`, wake),
  ]);
}
