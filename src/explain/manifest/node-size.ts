/** Enlarges nodes to fit a manifest's Pods, and adds the devices that the Pods request, such as GPUs. */

import { isQuantity, quantityMillis } from '@one-pod/simulator/api/quantities.ts';
import type { NodeOptions } from '#engine';
import { code, count, formatList } from '../words.ts';
import type { Assume } from './assumption.ts';
import { isWorker, matchesNodeTerms, nodeSelectorTermsOf } from './node-labels.ts';
import type { WorkloadTemplate } from './templates.ts';

const GI = 2 ** 30;

/**
 * The largest requests for which nodes are enlarged. Few clusters could fit more, so that's likely a mistake.
 */
const REQUEST_MAX: Readonly<Record<string, number>> = { cpu: 48, memory: 384 * GI };

const amountOf = (quantity: unknown): number =>
  isQuantity(String(quantity)) ? quantityMillis(String(quantity)) / 1000 : 0;

/**
 * Returns a Pod's effective request for a resource. A request defaults to its limit, and init containers run
 * one at a time unless they're sidecars.
 */
function requestOf({ spec, containers }: WorkloadTemplate, resource: string): number {
  const of = ({ resources }: Pick<WorkloadTemplate['spec'], 'resources'>): number =>
    amountOf(resources?.requests?.[resource] ?? resources?.limits?.[resource]);
  let [sum, peak] = [0, of(spec)];
  for (const { container, isInit } of containers)
    if (isInit && container.restartPolicy !== 'Always') peak = Math.max(peak, sum + of(container));
    else sum += of(container);
  return Math.max(sum, peak);
}

function capacityOf({ cpu = '4', memory = '16Gi', resources }: NodeOptions, resource: string): number {
  const all: Record<string, string> = { cpu, memory, 'ephemeral-storage': '100Gi', ...resources };
  return amountOf(all[resource]);
}

export function enlargeNodes(
  nodes: readonly NodeOptions[],
  templates: readonly WorkloadTemplate[],
  assume: Assume,
): readonly NodeOptions[] {
  const asking = templates.flatMap(({ spec, containers, at }) =>
    [{ container: spec, place: at() }, ...containers].flatMap(({ container: { resources }, place }) =>
      Object.keys({ ...resources?.requests, ...resources?.limits }).map((resource) => ({
        resource,
        place: { ...place, path: [...place.path, 'resources'] },
      })),
    ),
  );
  const needs = [...new Set(asking.map(({ resource }) => resource))].flatMap((resource) => {
    const amount = computeRequiredCapacity(nodes, templates, resource);
    const isBytes = /^(?:memory|ephemeral-storage|hugepages-.*)$/.test(resource);
    if (!amount || !(isBytes || resource === 'cpu' || resource.includes('/'))) return [];
    let rounded = 1;
    while (rounded * (isBytes ? GI : 1) < amount) rounded *= 2;
    const quantity = `${rounded}${isBytes ? 'Gi' : ''}`;
    const words =
      resource === 'cpu'
        ? count(rounded, 'CPU')
        : `${quantity}${isBytes ? ' of' : ''} ${resource === 'memory' ? resource : code(resource)}`;
    return [{ resource, quantity, words, place: asking.find((each) => each.resource === resource)?.place }];
  });
  let fitted = nodes;
  for (const id of ['size', 'devices'] as const) {
    const groupNeeds = needs.filter(({ resource }) => resource.includes('/') === (id === 'devices'));
    const text = `Each worker has ${id === 'size' ? 'at least ' : ''}${formatList(groupNeeds.map(({ words }) => words))}.`;
    if (groupNeeds.length === 0 || !assume(id, text, groupNeeds[0]?.place)) continue;
    for (const { resource, quantity } of groupNeeds)
      fitted = fitted.map((node) => raiseCapacity(node, resource, quantity));
  }
  return fitted;
}

function raiseCapacity(node: NodeOptions, resource: string, quantity: string): NodeOptions {
  if (!isWorker(node) || capacityOf(node, resource) >= amountOf(quantity)) return node;
  if (resource === 'cpu' || resource === 'memory') return { ...node, [resource]: quantity };
  return { ...node, resources: { ...node.resources, [resource]: quantity } };
}

/**
 * Returns how much of a resource each worker needs, or 0 if all have enough. Spreads the Pods evenly over
 * their matching nodes, and adds room for one more, to allow for rollouts and imperfect packing.
 */
function computeRequiredCapacity(
  nodes: readonly NodeOptions[],
  templates: readonly WorkloadTemplate[],
  resource: string,
): number {
  const loads = nodes.filter(isWorker).map((node) => ({ node, used: 0 }));
  const pods = templates
    .map((template) => ({ template, request: requestOf(template, resource) }))
    .filter(({ request }) => request > 0 && request <= (REQUEST_MAX[resource] ?? Number.POSITIVE_INFINITY))
    .sort((a, b) => b.request - a.request);
  const free = ({ node, used }: (typeof loads)[number]): number => capacityOf(node, resource) - used;
  for (const { template, request } of pods) {
    const suited = loads
      .filter(({ node }) => matchesNodeTerms(node, nodeSelectorTermsOf(template)))
      .sort((a, b) => free(b) - free(a));
    const replicas = template.workload.kind === 'DaemonSet' ? suited.length : template.replicas;
    for (const [index, load] of suited.entries())
      load.used += request * Math.max(0, Math.ceil((replicas - index) / suited.length));
  }
  const spare = pods.some(({ template }) => template.workload.kind !== 'Pod') ? (pods[0]?.request ?? 0) : 0;
  const isTight = loads.some((load) => free(load) < 0) || loads.every((load) => free(load) < spare);
  return isTight ? Math.max(...loads.map(({ used }) => used)) + spare : 0;
}
