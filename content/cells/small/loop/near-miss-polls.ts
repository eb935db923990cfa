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
    for (const object of await api.list(own)) await api.attempt(() => work(object));
  }

  while (true) await round();
}
