/** Fixes for cordons, taints, node selectors and node affinity. */
import { matchesNodeSelectorTerm } from '@one-pod/simulator/plugin-api/scheduling/node-affinity.ts';
import { code, formatList, formatNamed } from '../../words.ts';
import { describeObjection } from '../causes/node-text.ts';
import { conjugateForCount, formatRequirement, formatTaint } from '../format.ts';
import { CORDON_TAINT, isControlPlaneTaint, isProblemTaint } from '../messages/refusals.ts';
import {
  type Obstacle,
  selectorRequirements,
  unmetAffinity,
  unmetRequirements,
  untoleratedTaints,
} from '../obstacle.ts';
import { isTiedToNode, nodeAffinityTerms, REQUIRED } from '../pods.ts';
import { LARGE_FIX_SIZE, type SchedulingFix, withSpec } from './fix.ts';

/** The taints that autoscalers put on a node that they're about to delete. */
const removalTaints = ['ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted', 'karpenter.sh/disruption'];

export function uncordon({ node: { name, node, taints } }: Obstacle): SchedulingFix[] {
  const open = {
    ...node,
    spec: { unschedulable: false, taints: taints.filter(({ key }) => key !== CORDON_TAINT) },
  };
  return [{ kind: 'uncordon', text: `uncordon ${code(name)}`, put: [open] }];
}

export function fixTaints(obstacle: Obstacle): SchedulingFix[] {
  const { pod, node } = obstacle;
  const taints = untoleratedTaints(obstacle);
  if (taints.some(({ key }) => removalTaints.includes(key))) return [];
  const taint = taints.map(({ key }) => key).find(isProblemTaint);
  if (taint) {
    const problem = describeObjection({ kind: 'node problem', taint });
    const healthy = {
      ...node.node,
      spec: { ...node.node.spec, taints: node.taints.filter(({ key }) => !isProblemTaint(key)) },
    };
    return [
      {
        kind: 'repair',
        text: `fix ${code(node.name)}, which ${conjugateForCount(1, problem)}`,
        put: [healthy],
      },
    ];
  }
  const isControlPlane = taints.some(isControlPlaneTaint);
  return [
    {
      kind: 'tolerate',
      extra: taints.length - 1 + (isControlPlane ? LARGE_FIX_SIZE : 0),
      text: `tolerate ${formatNamed('taint', taints.map(formatTaint))}`,
      caveat: isControlPlane ? 'The Pod would share a machine with the control plane.' : undefined,
      pod: withSpec(pod, (spec) => (spec.tolerations = [...(spec.tolerations ?? []), ...taints])),
    },
  ];
}

export function fixLabels(obstacle: Obstacle): SchedulingFix[] {
  // A DaemonSet's Pod is no use on another node.
  if (isTiedToNode(obstacle.pod)) return [];
  return [...correctSelector(obstacle), ...dropRule(obstacle), ...labelNode(obstacle)];
}

function correctSelector({ run, pod, node }: Obstacle): SchedulingFix[] {
  const [wrong] = unmetRequirements(selectorRequirements(pod), node);
  if (!wrong || run.nodes.some((other) => unmetRequirements([wrong], other).length === 0)) return [];
  const label = Object.entries(node.labels).find((entry) =>
    isTypoOf(formatRequirement(wrong), entry.join('=')),
  );
  if (!label) return [];
  const corrected = withSpec(pod, ({ nodeSelector = {} }) => {
    delete nodeSelector[wrong.key];
    nodeSelector[label[0]] = label[1];
  });
  return [
    {
      kind: 'typo',
      text: `change ${code(formatRequirement(wrong))} to ${code(label.join('='))} in the node selector`,
      pod: corrected,
    },
  ];
}

/** Whether two texts only differ in case, by one character, or by two that are swapped. */
function isTypoOf(first: string, second: string): boolean {
  const [a, b] = [[...first.toLowerCase()], [...second.toLowerCase()]];
  while (a.length > 0 && a[0] === b[0]) for (const letters of [a, b]) letters.shift();
  while (a.length > 0 && a.at(-1) === b.at(-1)) for (const letters of [a, b]) letters.pop();
  return Math.max(a.length, b.length) <= 1 || (a.length === 2 && a.join() === b.reverse().join());
}

function dropRule(obstacle: Obstacle): SchedulingFix[] {
  const { pod, node } = obstacle;
  const selector = selectorRequirements(pod);
  const inSelector = unmetRequirements(selector, node);
  const missing = inSelector.length > 0 ? inSelector : unmetAffinity(obstacle);
  const texts = missing.map(formatRequirement);
  const isPlatform = missing.some(({ key }) => /kubernetes\.io\/(?:os|arch)$/.test(key));
  const fix = {
    kind: 'selector',
    extra: missing.length / 10 + (isPlatform ? LARGE_FIX_SIZE : 0),
    caveat: isPlatform
      ? "The image has to be built for that node's operating system and processor."
      : undefined,
  } as const;
  if (inSelector.length > 0) {
    const text =
      missing.length === selector.length
        ? 'drop the node selector'
        : `drop ${formatList(texts.map(code))} from the node selector`;
    return [
      {
        ...fix,
        text,
        pod: withSpec(pod, ({ nodeSelector = {} }) => missing.map(({ key }) => delete nodeSelector[key])),
      },
    ];
  }
  const loosened = withSpec(pod, ({ affinity }) => {
    for (const term of affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [])
      term.matchExpressions = (term.matchExpressions ?? []).filter(
        (each) => !texts.includes(formatRequirement(each)),
      );
  });
  if (nodeAffinityTerms(loosened).some((term) => matchesNodeSelectorTerm(term, node)))
    return [{ ...fix, text: `drop ${formatList(texts.map(code))} from the node affinity`, pod: loosened }];
  return [
    {
      ...fix,
      extra: fix.extra + 1,
      text: 'drop the required node affinity',
      pod: withSpec(pod, ({ affinity }) => delete affinity?.nodeAffinity),
    },
  ];
}

/**
 * Suggests adding the missing labels to the node, unless that would overwrite a label or set one that
 * Kubernetes manages.
 */
function labelNode(obstacle: Obstacle): SchedulingFix[] {
  const { pod, node } = obstacle;
  const missing = [...unmetRequirements(selectorRequirements(pod), node), ...unmetAffinity(obstacle)];
  const canAdd = missing.every(
    ({ key, operator }) =>
      ['In', 'Exists'].includes(operator) &&
      !Object.hasOwn(node.labels, key) &&
      !/(?<!node-role\.)kubernetes\.io\//.test(key),
  );
  if (missing.length === 0 || !canAdd) return [];
  const added = Object.fromEntries(missing.map(({ key, values }) => [key, values?.[0] ?? 'true']));
  const labeled = { ...node.node, metadata: { ...node.node.metadata, labels: { ...node.labels, ...added } } };
  const labels = Object.entries(added).map((label) => label.join('='));
  return [
    {
      kind: 'label',
      extra: labels.length - 1,
      text: `give ${code(node.name)} ${formatNamed('label', labels)}`,
      put: [labeled],
    },
  ];
}
