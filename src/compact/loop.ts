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
  let wake = (): void => {};

  async function keepWorking(): Promise<void> {
    while (true) {
      // Any changes during this round lead to one more round.
      const news = new Promise<void>((done) => (wake = done));
      for (const object of await api.list(own))
        await api.attempt(() => work(object));
      await news;
    }
  }

  await Promise.race([
    api.watch(`${own}?watch=true`, async () => wake()),
    api.watch(`${other}?watch=true`, async () => wake()),
    keepWorking(),
  ]);
}
