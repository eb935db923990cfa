// Starter: One db per zone
// Replaces: plugin.ts
import { type AnyPlugin, Status } from '#engine';

const ZONE = 'topology.kubernetes.io/zone';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Rules out a zone for db if it already has one.
  filter(pod, node, state) {
    if (pod.metadata.labels?.['app'] !== 'db') return undefined;
    const hasDb = state.handle
      .nodes()
      .filter((each) => each.labels[ZONE] === node.labels[ZONE])
      .flatMap((each) => each.pods)
      .some((each) => each.metadata.labels?.['app'] === 'db');
    if (!hasDb) return undefined;
    return Status.unschedulable('node(s) were too close to db');
  },
};
