/** Gives nodes the zones and the labels that a manifest asks for. */

import type { NodeSelectorRequirement } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { NodeOptions } from '#engine';
import { formatNamed } from '../words.ts';
import type { Assume } from './assumption.ts';
import { isLikelyTypo } from './near-names.ts';
import type { WorkloadTemplate } from './templates.ts';

type Labels = Readonly<Record<string, string>>;
/** A node selector term: a list of requirements that a node must all meet. */
type Term = readonly NodeSelectorRequirement[];

const ZONE = 'topology.kubernetes.io/zone';
const REGION = 'topology.kubernetes.io/region';
const HOSTNAME = 'kubernetes.io/hostname';
const wellKnown: Readonly<Record<string, readonly string[]>> = {
  [ZONE]: [],
  [REGION]: [],
  [HOSTNAME]: [],
  'kubernetes.io/os': ['linux', 'windows'],
  'kubernetes.io/arch': ['amd64', 'arm64', 'arm', 'ppc64le', 's390x', 'riscv64'],
};

export const isWorker = ({ name }: NodeOptions): boolean => name !== 'control-plane';

const labelsOf = ({ name, labels }: NodeOptions): Labels => ({
  'beta.kubernetes.io/arch': 'amd64',
  'beta.kubernetes.io/os': 'linux',
  'kubernetes.io/arch': 'amd64',
  'kubernetes.io/os': 'linux',
  [HOSTNAME]: name,
  ...labels,
});

/**
 * Corrects a likely typo in a well-known node label. Returns the intended key, or the intended value if the
 * key is right, or undefined if there's no typo.
 */
export function findIntendedLabel(key: string, value?: string): string | undefined {
  const values = Object.hasOwn(wellKnown, key) ? wellKnown[key] : undefined;
  if (!values) return Object.keys(wellKnown).find((known) => isLikelyTypo(key, known));
  return value === undefined || values.includes(value)
    ? undefined
    : values.find((known) => isLikelyTypo(value, known));
}

/** Combines a Pod's `nodeSelector` and required node affinity into terms. A node must match at least one. */
export function nodeSelectorTermsOf({ spec }: Pick<WorkloadTemplate, 'spec'>): Term[] {
  const selected = Object.entries(spec.nodeSelector ?? {}).map(
    ([key, value]): NodeSelectorRequirement => ({ key, operator: 'In', values: [String(value)] }),
  );
  const terms =
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  return (terms?.length ? terms : [{}]).map(({ matchExpressions = [] }) => [
    ...selected,
    ...matchExpressions,
  ]);
}

function meets(labels: Labels, { key, operator, values = [] }: NodeSelectorRequirement): boolean {
  const value = labels[key];
  if (operator === 'In' || operator === 'NotIn')
    return values.some((each) => each === value) === (operator === 'In');
  if (operator === 'Gt') return Number(value) > Number(values[0]);
  if (operator === 'Lt') return Number(value) < Number(values[0]);
  return Object.hasOwn(labels, key) === (operator === 'Exists');
}

export const matchesNodeTerms = (node: NodeOptions, terms: readonly Term[]): boolean =>
  terms.some((term) => term.every((requirement) => meets(labelsOf(node), requirement)));

/** Returns the topology keys of a Pod's spread constraints and required Pod affinity and anti-affinity. */
function topologyKeysOf({ spec: { affinity, topologySpreadConstraints = [] } }: WorkloadTemplate): string[] {
  const terms = [affinity?.podAffinity, affinity?.podAntiAffinity].flatMap(
    (rules) => rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [],
  );
  return [...topologySpreadConstraints, ...terms].flatMap((each) => each?.topologyKey ?? []);
}

const withLabels = (node: NodeOptions, labels: Labels): NodeOptions => ({
  ...node,
  labels: { ...node.labels, ...labels },
});

/**
 * Adds zone and region labels to the workers. If `zones` is undefined, only does so if the manifest mentions
 * zones or regions.
 */
export function assignZones(
  nodes: readonly NodeOptions[],
  templates: readonly WorkloadTemplate[],
  demands: readonly NodeDemand[],
  zones: number | undefined,
  assume: Assume,
): readonly NodeOptions[] {
  const requirements = demands.flatMap(({ terms }) => terms.flat());
  const asking = templates.find((each) => /kubernetes\.io\/(?:zone|region)"/.test(JSON.stringify(each.spec)));
  const count = Math.min(zones ?? (asking ? 3 : 0), nodes.filter(isWorker).length);
  const asked = (key: string): string[] =>
    requirements.flatMap((each) => (each.key === key && each.operator === 'In' && each.values) || []);
  const spare = Array.from({ length: count }, (_, index) => `zone-${index + 1}`);
  const names = [...new Set([...asked(ZONE), ...spare])].slice(0, count);
  const text = `The workers are in ${formatNamed('zone', names)}.`;
  if (count === 0 || !assume('zones', text, asking?.at())) return nodes;
  const workers = nodes.filter(isWorker);
  const region = asked(REGION)[0] ?? 'region-1';
  return nodes.map((node) =>
    isWorker(node)
      ? withLabels(node, { [ZONE]: names[workers.indexOf(node) % count] ?? '', [REGION]: region })
      : node,
  );
}

/** What a workload or a volume asks of its node. */
export interface NodeDemand {
  readonly terms: readonly Term[];
  readonly place: ReturnType<WorkloadTemplate['at']>;
}

/**
 * Adds the labels that the demands and topology keys require to the nodes. Each demand first gets one node,
 * so that conflicting demands can all be met, and then every other compatible node.
 */
export function addRequiredLabels(
  nodes: readonly NodeOptions[],
  templates: readonly WorkloadTemplate[],
  demands: readonly NodeDemand[],
  assume: Assume,
): readonly NodeOptions[] {
  const fitted = nodes.map((node) => ({ node, served: [] as NodeDemand[] }));
  const added = new Map<string, NodeDemand['place']>();
  const serve = (each: (typeof fitted)[number], demand: NodeDemand): boolean => {
    const labels = matchesNodeTerms(each.node, demand.terms) ? {} : missingLabels(each.node, demand.terms);
    const node = labels && withLabels(each.node, labels);
    if (!node || ![...each.served, demand].every(({ terms }) => matchesNodeTerms(node, terms))) return false;
    const name = labels[HOSTNAME];
    if (name && fitted.some((other) => labelsOf(other.node)[HOSTNAME] === name)) return false;
    for (const [key, value] of Object.entries(labels))
      added.set(value ? `${key}=${value}` : key, demand.place);
    if (Object.keys(labels).length > 0) each.node = node;
    each.served.push(demand);
    return true;
  };
  const candidates = ({ terms }: NodeDemand) => {
    const wantsControlPlane = terms.every((term) =>
      term.some(
        ({ key, operator }) =>
          /^node-role\..*\/(?:master|control-plane)$/.test(key) && /^(?:In|Exists)$/.test(operator),
      ),
    );
    const isMet = ({ node }: (typeof fitted)[number]): number => Number(matchesNodeTerms(node, terms));
    return fitted
      .filter(({ node }) => isWorker(node) !== wantsControlPlane)
      .sort((a, b) => isMet(b) - isMet(a));
  };
  const isUnmet = ({ terms }: NodeDemand): boolean =>
    !nodes.some((node) => isWorker(node) && matchesNodeTerms(node, terms));
  const ordered = [...demands.filter(isUnmet), ...demands.filter((each) => !isUnmet(each))];
  for (const demand of ordered) candidates(demand).some((each) => serve(each, demand));
  for (const demand of demands.filter(isUnmet)) for (const each of candidates(demand)) serve(each, demand);
  for (const template of templates)
    for (const key of topologyKeysOf(template).filter(
      (each) => !Object.hasOwn(wellKnown, each) && !findIntendedLabel(each),
    ))
      for (const each of fitted.filter(({ node }) => isWorker(node) && labelsOf(node)[key] === undefined)) {
        each.node = withLabels(each.node, { [key]: each.node.name });
        added.set(key, template.at());
      }
  const text = `There are nodes with ${formatNamed('label', [...added.keys()])}.`;
  return added.size > 0 && assume('labels', text, [...added.values()][0])
    ? fitted.map(({ node }) => node)
    : nodes;
}

/**
 * Returns the labels to add so that a node meets one of the terms. Skips terms that have a likely typo or
 * need another zone.
 */
function missingLabels(node: NodeOptions, terms: readonly Term[]): Labels | undefined {
  const unmet = terms
    .map((term) => term.filter((requirement) => !meets(labelsOf(node), requirement)))
    .find((term) =>
      term.every(({ key, values }) => key && key !== ZONE && !findIntendedLabel(key, values?.[0])),
    );
  const fitting = ({ operator, values: [first = 'true'] = [] }: NodeSelectorRequirement): string =>
    operator === 'Gt' || operator === 'Lt' ? String(Number(first) + (operator === 'Gt' ? 1 : -1)) : first;
  return unmet && Object.fromEntries(unmet.map((requirement) => [requirement.key, fitting(requirement)]));
}
