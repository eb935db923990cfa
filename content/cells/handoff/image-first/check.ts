import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** Which node holds each Pod's image, by its place among the nodes in the order of their names. */
const wanted = { job: 2, web: 1 } as const;

/** Each Pod is on the node that held its image, and Score put it there. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const nodes = events.find((event) => event.kind === 'nodes.filtered')?.data.feasible ?? [];
  return [
    ...Object.entries(wanted).map(([name, place]) => placement(events, name, nodes[place])),
    {
      passed: feasibleOnly(events),
      words: feasibleOnly(events)
        ? 'All three nodes were still allowed to run each Pod.'
        : 'Filter ruled out a node that could have run the Pod. A node without the image can pull it, so give it a lower score instead.',
      outcome: 'each Pod goes to **the node that has its image**.',
    },
  ];
}

function placement(events: readonly TraceEvent[], name: string, node = 'another node'): CheckResult {
  const pod = `default/${name}`;
  const chosen = events.find((event) => event.kind === 'node.selected' && event.data.pod === pod);
  const where = chosen?.kind === 'node.selected' ? chosen.data.node : undefined;
  if (where === node) return { passed: true, words: `${name} is on ${node}, which already had its image.` };
  const scored = events.find((event) => event.kind === 'nodes.scored' && event.data.pod === pod);
  const columns = scored?.kind === 'nodes.scored' ? scored.data.plugins : [];
  const own = columns.find(({ plugin }) => plugin === 'ImageFirst')?.normalized ?? [];
  const why = own.every((score) => score === own[0])
    ? 'ImageFirst gave all nodes the same score. The keys of node.images are full names, such as docker.io/library/nginx:latest.'
    : own.filter((score) => score === Math.max(...own)).length > 1
      ? 'ImageFirst gave more than one node the highest score. Check that the node has the image that this Pod needs.'
      : 'ImageFirst preferred a node without that image. The Pod says which image it needs in pod.spec.containers.';
  return {
    passed: false,
    words: `${name} ${where ? `is on ${where}` : 'has no node'}, but its image is on ${node}. ${why}`,
  };
}

function feasibleOnly(events: readonly TraceEvent[]): boolean {
  return events.every((event) => event.kind !== 'nodes.filtered' || event.data.feasible.length === 3);
}
