// Starter: Keep api away from db
// Replaces: plugin.ts
import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Rules out a node if it would have both apps.
  filter(pod, node) {
    const apps = [pod, ...node.pods].map(
      (each) => each.metadata.labels?.['app'],
    );
    if (apps.includes('api') && apps.includes('db'))
      return Status.unschedulable('node(s) had the other app');
    return undefined;
  },
};
