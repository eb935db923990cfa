import { type AnyPlugin, Status } from '#engine';

const ZONE = 'topology.kubernetes.io/zone';

export const plugin: AnyPlugin = {
  name: 'Yours',
  filter(pod, node, state) {
    const app = pod.metadata.labels?.['app'];
    const isTaken = state.handle
      .nodes()
      .filter(
        ({ labels }) => labels[ZONE] === node.labels[ZONE],
      )
      .flatMap(({ pods }) => pods)
      .some(({ metadata }) => metadata.labels?.['app'] === app);
    if (app && isTaken)
      return Status.unresolvable('zone already has this app');
    return undefined;
  },
};
