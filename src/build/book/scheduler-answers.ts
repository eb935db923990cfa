/** Two answers to the last goal of the Filter and Score workbenches. Each replaces the function in the program. */

export const filterAnswers = [
  `// The two biggest nodes are reserved for ml.
function filter(pod: ReadonlyPod, node: NodeInfo) {
  const isMl = pod.metadata.labels?.['app'] === 'ml';
  if (node.allocatable.milliCpu >= 8000 && !isMl)
    return Status.unschedulable('node(s) were kept for ml');
  return undefined;
}`,
  `// A small Pod may not take a big node's last 6 CPUs.
function filter(pod: ReadonlyPod, node: NodeInfo) {
  const wanted = podRequests(pod).get('cpu') ?? 0;
  const size = node.allocatable.milliCpu;
  const free = size - node.requested.milliCpu;
  const endsRoom = free >= 6000 && free - wanted < 6000;
  if (size >= 8000 && wanted < 6000 && endsRoom)
    return Status.unschedulable('node(s) kept room for ml');
  return undefined;
}`,
] as const;

export const scoreAnswers = [
  `// Avoid the small nodes, and keep 6 CPUs on the SSD nodes.
function score(pod: ReadonlyPod, node: NodeInfo) {
  const wanted = podRequests(pod).get('cpu') ?? 0;
  const size = node.allocatable.milliCpu;
  const free = size - node.requested.milliCpu;
  const isSsd = node.labels['disk'] === 'ssd';
  if (size < 6000) return 0;
  if (wanted >= 6000) return isSsd ? 100 : 0;
  const endsRoom = free >= 6000 && free - wanted < 6000;
  return isSsd && endsRoom ? 0 : 100;
}`,
  `// Use cheap nodes, and keep two of them until ml is there.
function score(pod: ReadonlyPod, node: NodeInfo) {
  const isMl = (each: ReadonlyPod) =>
    each.metadata.labels?.['app'] === 'ml';
  if (Number(node.labels['price']) > 5) return 0;
  const isKept = ['node-3', 'node-5'].includes(node.name);
  if (isMl(pod)) return isKept ? 100 : 0;
  return isKept && !node.pods.some(isMl) ? 0 : 100;
}`,
] as const;

/** An answer for the workshop's contest, where the book's cluster is one of three. */
export const finaleAnswer = `// Read each node's price, zone and size, and never its name.
function score(pod: ReadonlyPod, node: NodeInfo) {
  const price = (each: NodeInfo) =>
    Number(each.labels['price'] ?? 1);
  const zone = (each: NodeInfo) =>
    each.labels['topology.kubernetes.io/zone'];
  const app = (each: ReadonlyPod) =>
    each.metadata.labels?.['app'];
  const hasApp = (each: NodeInfo) =>
    each.pods.some((other) => app(other) === app(pod));
  const zones = new Set(allNodes().filter(hasApp).map(zone));
  const highest = Math.max(...allNodes().map(price));
  const { milliCpu, memory } = node.allocatable;
  const wanted = podRequests(pod).get('memory') ?? 0;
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
}`;

/** The function in the book's program, with its comment. */
export const PLUGIN_FUNCTION = /^(?:\/\/.*\n)*function (?:score|filter)\([\s\S]*?^\}/m;
