/** Two answers to the last goal of the Filter and Score workbenches. Each is a whole plugin.ts. */

export const filterAnswers = [
  `import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // The two biggest nodes are reserved for ml.
  filter(pod, node) {
    const isMl = pod.metadata.labels?.['app'] === 'ml';
    if (node.allocatable.milliCpu >= 8000 && !isMl)
      return Status.unschedulable('node(s) were kept for ml');
    return undefined;
  },
};`,
  `import { type AnyPlugin, Status } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // A small Pod may not take a big node's last 6 CPUs.
  filter(pod, node, state) {
    const wanted = state.podRequests.milliCpu;
    const size = node.allocatable.milliCpu;
    const free = size - node.requested.milliCpu;
    const endsRoom = free >= 6000 && free - wanted < 6000;
    if (size >= 8000 && wanted < 6000 && endsRoom)
      return Status.unschedulable('node(s) kept room for ml');
    return undefined;
  },
};`,
] as const;

export const scoreAnswers = [
  `import type { AnyPlugin } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Avoid the small nodes, and keep 6 CPUs on the SSD nodes.
  score(pod, node, state) {
    const wanted = state.podRequests.milliCpu;
    const size = node.allocatable.milliCpu;
    const free = size - node.requested.milliCpu;
    const isSsd = node.labels['disk'] === 'ssd';
    if (size < 6000) return 0;
    if (wanted >= 6000) return isSsd ? 100 : 0;
    const endsRoom = free >= 6000 && free - wanted < 6000;
    return isSsd && endsRoom ? 0 : 100;
  },
};

export const weight = 3;`,
  `import type { AnyPlugin, ReadonlyPod } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Use cheap nodes, and keep two of them until ml is there.
  score(pod, node) {
    const isMl = (each: ReadonlyPod) =>
      each.metadata.labels?.['app'] === 'ml';
    if (Number(node.labels['price']) > 5) return 0;
    const isKept = ['node-3', 'node-5'].includes(node.name);
    if (isMl(pod)) return isKept ? 100 : 0;
    return isKept && !node.pods.some(isMl) ? 0 : 100;
  },
};

export const weight = 3;`,
] as const;

/** A solution to the workshop's contest, which scores a plugin on three different clusters. */
export const contestAnswer = `import type { AnyPlugin, NodeInfo, ReadonlyPod } from '#engine';

export const plugin: AnyPlugin = {
  name: 'Yours',
  // Read each node's price, zone and size, and never its name.
  score(pod, node, state) {
    const price = (each: NodeInfo) =>
      Number(each.labels['price'] ?? 1);
    const zone = (each: NodeInfo) =>
      each.labels['topology.kubernetes.io/zone'];
    const app = (each: ReadonlyPod) =>
      each.metadata.labels?.['app'];
    const hasApp = (each: NodeInfo) =>
      each.pods.some((other) => app(other) === app(pod));
    const nodes = state.handle.nodes();
    const zones = new Set(nodes.filter(hasApp).map(zone));
    const highest = Math.max(...nodes.map(price));
    const { milliCpu, memory } = node.allocatable;
    const wanted = state.podRequests.memory;
    const left = memory - node.requested.memory - wanted;

    // Prefer cheap CPUs, and avoid paying for one more node.
    let points = 170 - (90 * price(node)) / (milliCpu / 1000);
    if (node.pods.length === 0)
      points -= (120 * price(node)) / highest;
    // Give each app a second zone.
    if (zones.size === 1 && !zones.has(zone(node))) points += 80;
    // Fill small gaps first, so that big Pods find big ones.
    points -= (2 * left) / 2 ** 30;
    return Math.max(0, Math.min(100, Math.round(points)));
  },
};

export const weight = 3;`;
