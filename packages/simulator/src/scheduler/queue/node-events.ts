/** Works out what changed in a node, such as its labels or taints. Source: framework/events.go, 1.36.4. */

import type { Node } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../api/object.ts';
import { quantityMillis } from '../../api/quantities.ts';
import type { ClusterEvent, EventAction } from '../../plugin-api/scheduling/cluster-events.ts';

type Change = (before: DeepReadonly<Node>, after: DeepReadonly<Node>) => boolean;

/**
 * The kinds of node change that can make the scheduler retry a Pod, each with a test for that change.
 * Uncordoning a node counts as a taint change.
 */
const changes: readonly (readonly [EventAction, Change])[] = [
  ['UpdateNodeTaint', (before, after) => Boolean(before.spec?.unschedulable && !after.spec?.unschedulable)],
  ['UpdateNodeAllocatable', differsIn((node) => allocatable(node))],
  ['UpdateNodeLabel', differsIn(({ metadata }) => metadata.labels ?? {})],
  ['UpdateNodeTaint', differsIn(({ spec }) => spec?.taints ?? [])],
  ['UpdateNodeCondition', differsIn((node) => conditions(node))],
  ['UpdateNodeAnnotation', differsIn(({ metadata }) => metadata.annotations ?? {})],
  ['UpdateNodeDeclaredFeature', differsIn(({ status }) => status?.declaredFeatures ?? [])],
];

export const nodeUpdateEvents = (before: DeepReadonly<Node>, after: DeepReadonly<Node>): ClusterEvent[] =>
  changes.flatMap(([action, changed]) => (changed(before, after) ? [{ resource: 'Node', action }] : []));

function differsIn(part: (node: DeepReadonly<Node>) => unknown): Change {
  return (before, after) => !deepEqual(part(before), part(after));
}

/** A node's allocatable resources as numbers, so that `1` and `1000m` are equal. */
const allocatable = ({ status }: DeepReadonly<Node>): Record<string, number> =>
  Object.fromEntries(
    Object.entries(status?.allocatable ?? {}).map(([name, quantity]) => [name, quantityMillis(quantity)]),
  );

/** A node's conditions without their timestamps, so that a heartbeat doesn't count as a change. */
const conditions = (node: DeepReadonly<Node>): Record<string, string> =>
  Object.fromEntries((node.status?.conditions ?? []).map(({ type, status }) => [type, status]));
