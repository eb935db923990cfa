/**
 * Resolves a `resourceFieldRef`, which exposes a request or limit as an environment variable or a file.
 * Source: pkg/api/v1/resource/helpers.go, pkg/kubelet/kubelet_resources.go, pkg/volume/downwardapi, 1.36.4.
 */

import type { Node, ResourceFieldSelector } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

type Selector = DeepReadonly<ResourceFieldSelector>;
type Limits = Readonly<Record<string, string>> | undefined;

/**
 * Returns an environment variable's value, or undefined if `containerName` is unknown. A missing limit
 * defaults to the Pod's limit, or else to the node's allocatable amount.
 */
export function resourceVariable(
  pod: ReadonlyPod,
  owner: ReadonlyContainer,
  selector: Selector,
  node: DeepReadonly<Node> | undefined,
): string | undefined {
  const defaults = [pod.spec.resources?.limits, node?.status.allocatable];
  if (!selector.containerName) return amountOf(owner, selector, defaults);
  const container = selectedContainer(pod, selector);
  // An init container that's selected by name gets no defaults, so its missing limit is 0.
  return container && amountOf(container, selector, pod.spec.containers.includes(container) ? defaults : []);
}

/**
 * Returns a downward API file's text, or undefined if `containerName` is unknown. A missing limit defaults to
 * the node's allocatable amount, even if the Pod has a limit.
 */
export function resourceFile(
  pod: ReadonlyPod,
  selector: Selector,
  node: DeepReadonly<Node>,
): string | undefined {
  const container = selectedContainer(pod, selector);
  return container && amountOf(container, selector, [node.status.allocatable]);
}

export const containerNotFound = ({ containerName }: Selector): string =>
  `container ${containerName} not found`;

const selectedContainer = (
  { spec }: ReadonlyPod,
  { containerName }: Selector,
): ReadonlyContainer | undefined =>
  [...spec.containers, ...(spec.initContainers ?? [])].find(({ name }) => name === containerName);

/** A request or limit, in units of the divisor. A limit of 0 counts as missing, and huge pages have no default. */
function amountOf(
  { resources }: ReadonlyContainer,
  { resource, divisor = '1' }: Selector,
  defaults: readonly Limits[],
): string {
  const [kind, name = ''] = resource.split(/\.(.*)/s);
  const parse = name === 'cpu' ? quantityMillis : quantityValue;
  const hasDefault = kind === 'limits' && !name.startsWith('hugepages-');
  const candidates = [resources?.[kind as 'limits' | 'requests'], ...(hasDefault ? defaults : [])];
  const amount = candidates.map((each) => parse(each?.[name] ?? '0')).find(Boolean) ?? 0;
  return String(Math.ceil(amount / (parse(divisor) || parse('1'))));
}
