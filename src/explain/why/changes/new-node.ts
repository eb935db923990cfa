/** Suggests adding a node, with the labels and resources that a pending Pod needs. */

import type { Node } from '@one-pod/simulator/api/generated/core-v1.ts';
import { ownValue } from '@one-pod/simulator/api/own-value.ts';
import type { Labels } from '@one-pod/simulator/api/selectors.ts';
import type { NodeAffinityArgs } from '@one-pod/simulator/internal/scheduler/plugins/node-affinity.ts';
import { podRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { groupBy } from '../../group-by.ts';
import { code, formatList, formatNamed } from '../../words.ts';
import type { Suggestion } from '../answer.ts';
import { claimsOf, nodeRequirementsOf } from '../claims.ts';
import type { DryRun } from '../dry-run.ts';
import { type RefusalKind, refusalOf } from '../messages/refusals.ts';
import { selectorRequirements, unmetRequirements } from '../obstacle.ts';
import {
  HOSTNAME,
  hardSpreadConstraints,
  isTiedToNode,
  nodeAffinityTerms,
  podAffinityTerms,
  REQUIRED,
  type Requirement,
} from '../pods.ts';
import { formatAmount, formatResourceQuantity } from '../resources.ts';

/** The placeholder name for the new node, and for a zone that doesn't exist yet. */
const NEW = 'one-pod-new';
/** The maximum number of existing topology domains (such as zones), and of node affinity terms, to try. */
const PLACES_MAX = 6;
const podRules: readonly RefusalKind[] = ['spreadLabel', 'spread', 'affinity', 'antiAffinity', 'avoided'];

export async function suggestNewNode(
  run: DryRun,
  pod: ReadonlyPod,
  obstacles: ReadonlyMap<string, readonly string[]>,
): Promise<Suggestion | undefined> {
  if (isTiedToNode(pod)) return undefined;
  const requests = [...podRequests(pod)].filter(([, amount]) => amount > 0);
  const allocatable = {
    pods: '110',
    ...Object.fromEntries(requests.map(([name, amount]) => [name, formatResourceQuantity(name, amount)])),
  };
  for (const labels of labelChoices(run, pod, obstacles)) {
    const name = labels[HOSTNAME] ?? NEW;
    if (run.nodes.some((other) => other.name === name || other.labels[HOSTNAME] === name)) continue;
    const node: Node = {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels: { ...labels, [HOSTNAME]: name } },
      spec: {},
      status: { allocatable },
    };
    const change = { pod, put: [node] };
    const { feasible } = await run.withChange(change, () => run.attempt(pod));
    if (!feasible.includes(name)) continue;
    const room = formatList(requests.map(([resource, amount]) => formatAmount(resource, amount)));
    const needs = [...labelTexts(labels), ...(room ? [`room for ${room}`] : [])];
    return {
      text: needs.length > 0 ? `add a node with ${needs.join(', and with ')}` : 'add a node',
      outcome: feasible.length === 1 ? 'runs on the new node' : `runs on one of ${feasible.length} nodes`,
      caveat: room && "That's on top of what the system and your DaemonSets need.",
      nodes: feasible,
      change,
    };
  }
  return undefined;
}

function labelTexts(labels: Labels): string[] {
  const fixed = Object.entries(labels).flatMap(([key, value]) => (value === NEW ? [] : [`${key}=${value}`]));
  const fresh = Object.keys(labels).filter((key) => labels[key] === NEW);
  return [
    ...(fixed.length > 0 ? [formatNamed('label', fixed)] : []),
    ...fresh.map((key) => `a new value for the label ${code(key)}`),
  ];
}

function* labelChoices(
  run: DryRun,
  pod: ReadonlyPod,
  obstacles: ReadonlyMap<string, readonly string[]>,
): Iterable<Labels> {
  const args: NodeAffinityArgs | undefined = run
    .profileOf(pod)
    ?.pluginConfig.find(({ name }) => name === 'NodeAffinity')?.args;
  const always = [
    ...selectorRequirements(pod),
    ...claimsOf(pod, run.cluster).flatMap(nodeRequirementsOf),
    ...(args?.addedAffinity?.[REQUIRED]?.nodeSelectorTerms[0]?.matchExpressions ?? []),
  ];
  const terms = nodeAffinityTerms(pod).map(({ matchExpressions = [] }) => matchExpressions);
  for (const place of topologyChoices(run, pod, obstacles))
    for (const term of terms.length > 0 ? terms.slice(0, PLACES_MAX) : [[]])
      yield satisfyRequirements([...always, ...term], place);
}

/**
 * Lists the topology labels, such as zones, to try on the new node: those of existing nodes, and then new
 * values.
 */
function topologyChoices(
  run: DryRun,
  pod: ReadonlyPod,
  obstacles: ReadonlyMap<string, readonly string[]>,
): Labels[] {
  // Include the topology keys of other Pods' anti-affinity, because a real node would have those labels.
  const isAvoided = [...obstacles.values()].some((reasons) =>
    reasons.some((reason) => refusalOf(reason) === 'avoided'),
  );
  const others = isAvoided
    ? run.nodes.flatMap((node) =>
        node.podsWithRequiredAntiAffinity.flatMap(({ terms }) => terms.requiredAntiAffinity),
      )
    : [];
  const rules = [
    ...hardSpreadConstraints(pod),
    ...podAffinityTerms(pod, 'podAffinity'),
    ...podAffinityTerms(pod, 'podAntiAffinity'),
    ...others.filter(({ selector }) => selector.matches(pod.metadata.labels)),
  ];
  const keys = [...new Set(rules.map(({ topologyKey }) => topologyKey))].filter((key) => key !== HOSTNAME);
  if (keys.length === 0) return [{}];
  const placeIn = (labels: Labels): Labels =>
    Object.fromEntries(keys.map((key) => [key, ownValue(labels, key) ?? NEW]));
  const brokenRules = (name: string): number =>
    (obstacles.get(name) ?? []).filter((reason) => podRules.includes(refusalOf(reason))).length;
  const best = run.nodes
    .toSorted((a, b) => brokenRules(a.name) - brokenRules(b.name))
    .map(({ labels }) => placeIn(labels));
  const distinct = groupBy(best, (place) => place).map(([place]) => place);
  return [...distinct.slice(0, PLACES_MAX), placeIn({})];
}

function satisfyRequirements(requirements: readonly Requirement[], place: Labels): Labels {
  const labels = { ...place };
  for (const forKey of groupBy(requirements, (requirement) => requirement.key)) {
    const [{ key }] = forKey;
    if (unmetRequirements(forKey, { name: NEW, labels }).length === 0) continue;
    const choices = forKey.flatMap(({ operator, values = [] }) => {
      if (operator === 'Gt' || operator === 'Lt')
        return String(Number(values[0]) + (operator === 'Gt' ? 1 : -1));
      return operator === 'In' ? values : [];
    });
    labels[key] =
      choices.find(
        (value) => unmetRequirements(forKey, { name: NEW, labels: { [key]: value } }).length === 0,
      ) ?? NEW;
  }
  return labels;
}
