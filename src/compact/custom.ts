import type { Client } from './client.ts';
import { loop } from './loop.ts';

/** A controller of your own. It does nothing yet. */
export function custom(api: Client): Promise<void> {
  const watches = { own: '/pods', other: '/nodes' };
  return loop(api, watches, async (pod) => {
    // After any change to a Pod or a node, this runs for each
    // Pod. Try console.log(pod.metadata.name). You can await
    // api.list(path), api.create(pod) and api.delete(pod).
  });
}
