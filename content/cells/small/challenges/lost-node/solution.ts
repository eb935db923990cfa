import type { Client } from '../../../../../src/compact/client.ts';
import { loop } from '../../../../../src/compact/loop.ts';

/** Deletes each Pod whose node is gone. */
export function custom(api: Client): Promise<void> {
  const watches = { own: '/pods', other: '/nodes' };
  return loop(api, watches, async (pod) => {
    const name = pod.spec?.nodeName;
    if (!name) return;
    const nodes = await api.list('/nodes');
    if (!nodes.some((node) => node.metadata.name === name))
      await api.delete(pod);
  });
}
