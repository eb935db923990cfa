/** Node options and their validation. An invalid option throws an Error that says how to fix it. */

import type { Taint } from '../api/generated/core-v1.ts';
import { matches, subdomain } from '../api/validation/name-patterns.ts';
import { checkQuantities, checkTaints } from '../api/validation/node-checks.ts';
import { unknownOption } from '../api/validation/shapes.ts';

/** One of the cluster's nodes. Anything you leave out has a default. */
export interface NodeOptions {
  readonly name: string;
  /** The node's allocatable CPU. The default is `4`. */
  readonly cpu?: string;
  /** The node's allocatable memory. The default is `16Gi`. */
  readonly memory?: string;
  /** How many Pods can run on the node. The default is `110`. */
  readonly pods?: string;
  /** Other resources, such as `{ 'example.com/gpu': '2' }`. */
  readonly resources?: Readonly<Record<string, string>>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
  readonly unschedulable?: boolean;
  /** Images that are already on the node, such as `nginx`. */
  readonly images?: readonly string[];
}

const KEYS = ['name', 'cpu', 'memory', 'pods', 'resources', 'labels', 'taints', 'unschedulable', 'images'];

export function checkNode(node: NodeOptions): void {
  const { name, cpu, memory, pods, resources, taints } = node;
  const unknown = Object.keys(node).find((key) => !KEYS.includes(key));
  if (unknown !== undefined) throw new Error(unknownOption(name ?? 'A node', unknown, KEYS));
  if (typeof name !== 'string' || !matches(subdomain, name))
    throw new Error(`A node can't be called ${JSON.stringify(name)}. Use a name such as 'node-1'.`);
  checkQuantities(name, {
    ...(cpu !== undefined && { cpu }),
    ...(memory !== undefined && { memory }),
    ...(pods !== undefined && { pods }),
    ...resources,
  });
  checkTaints(name, taints ?? []);
}
