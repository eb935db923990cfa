// Starter: Save SSDs for db
// Replaces: plugin.ts
import type { AnyPlugin } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Sends db to the SSDs, and other Pods away from them.
  score(pod, node, state) {
    const isDb = pod.metadata.labels?.['app'] === 'db';
    const isSsd = node.labels['disk'] === 'ssd';
    return isDb === isSsd ? 100 : 0;
  },
};

export const weight = 3;
