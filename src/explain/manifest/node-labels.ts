/** Gives nodes the zones and the labels that a manifest asks for. */
import type { NodeOptions } from '#engine';
import type { NodeSelectorRequirement } from '../../engine/api/generated/core-v1.ts';
import { named } from '../words.ts';
import type { Assume } from './assumption.ts';
import { isNear } from './near-names.ts';
import type { Template } from './templates.ts';

type Labels = Readonly<Record<string, string>>;
/** A node has to meet all of these. */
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

/** The well-known label, or value of one, that this is probably a slip for. */
export function meantLabel(key: string, value?: string): string | undefined {
  const values = Object.hasOwn(wellKnown, key) ? wellKnown[key] : undefined;
  if (!values) return Object.keys(wellKnown).find((known) => isNear(key, known));
  return value === undefined || values.includes(value)
    ? undefined
    : values.find((known) => isNear(value, known));
}

/** A Pod can run on a node that meets one of these. */
export function termsOf({ spec }: Pick<Template, 'spec'>): Term[] {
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

export const suits = (node: NodeOptions, terms: readonly Term[]): boolean =>
  terms.some((term) => term.every((requirement) => meets(labelsOf(node), requirement)));

/** The keys that Pods have to be spread over, or kept together by. */
function topologyKeysOf({ spec: { affinity, topologySpreadConstraints = [] } }: Template): string[] {
  const terms = [affinity?.podAffinity, affinity?.podAntiAffinity].flatMap(
    (rules) => rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [],
  );
  return [...topologySpreadConstraints, ...terms].flatMap((each) => each?.topologyKey ?? []);
}

const withLabels = (node: NodeOptions, labels: Labels): NodeOptions => ({
  ...node,
  labels: { ...node.labels, ...labels },
});

/** Without a number of `zones`, nodes are only in zones if the manifest mentions them. */
export function inZones(
  nodes: readonly NodeOptions[],
  templates: readonly Template[],
  demands: readonly Demand[],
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
  const text = `The workers are in ${named('zone', names)}.`;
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
export interface Demand {
  readonly terms: readonly Term[];
  readonly place: ReturnType<Template['at']>;
}

/** Each demand first gets one node, so that pools can differ. Then it gets every other node that it can share. */
export function labeled(
  nodes: readonly NodeOptions[],
  templates: readonly Template[],
  demands: readonly Demand[],
  assume: Assume,
): readonly NodeOptions[] {
  const fitted = nodes.map((node) => ({ node, served: [] as Demand[] }));
  const added = new Map<string, Demand['place']>();
  const serve = (each: (typeof fitted)[number], demand: Demand): boolean => {
    const labels = suits(each.node, demand.terms) ? {} : missingLabels(each.node, demand.terms);
    const node = labels && withLabels(each.node, labels);
    if (!node || ![...each.served, demand].every(({ terms }) => suits(node, terms))) return false;
    const name = labels[HOSTNAME];
    if (name && fitted.some((other) => labelsOf(other.node)[HOSTNAME] === name)) return false;
    for (const [key, value] of Object.entries(labels))
      added.set(value ? `${key}=${value}` : key, demand.place);
    if (Object.keys(labels).length > 0) each.node = node;
    each.served.push(demand);
    return true;
  };
  const candidates = ({ terms }: Demand) => {
    const wantsControlPlane = terms.every((term) =>
      term.some(
        ({ key, operator }) =>
          /^node-role\..*\/(?:master|control-plane)$/.test(key) && /^(?:In|Exists)$/.test(operator),
      ),
    );
    const isMet = ({ node }: (typeof fitted)[number]): number => Number(suits(node, terms));
    return fitted
      .filter(({ node }) => isWorker(node) !== wantsControlPlane)
      .sort((a, b) => isMet(b) - isMet(a));
  };
  const isUnmet = ({ terms }: Demand): boolean => !nodes.some((node) => isWorker(node) && suits(node, terms));
  const ordered = [...demands.filter(isUnmet), ...demands.filter((each) => !isUnmet(each))];
  for (const demand of ordered) candidates(demand).some((each) => serve(each, demand));
  for (const demand of demands.filter(isUnmet)) for (const each of candidates(demand)) serve(each, demand);
  for (const template of templates)
    for (const key of topologyKeysOf(template).filter(
      (each) => !Object.hasOwn(wellKnown, each) && !meantLabel(each),
    ))
      for (const each of fitted.filter(({ node }) => isWorker(node) && labelsOf(node)[key] === undefined)) {
        each.node = withLabels(each.node, { [key]: each.node.name });
        added.set(key, template.at());
      }
  const text = `There are nodes with ${named('label', [...added.keys()])}.`;
  return added.size > 0 && assume('labels', text, [...added.values()][0])
    ? fitted.map(({ node }) => node)
    : nodes;
}

/** The labels that would make the node meet the first term that has no likely mistake. */
function missingLabels(node: NodeOptions, terms: readonly Term[]): Labels | undefined {
  const unmet = terms
    .map((term) => term.filter((requirement) => !meets(labelsOf(node), requirement)))
    .find((term) => term.every(({ key, values }) => key && key !== ZONE && !meantLabel(key, values?.[0])));
  const fitting = ({ operator, values: [first = 'true'] = [] }: NodeSelectorRequirement): string =>
    operator === 'Gt' || operator === 'Lt' ? String(Number(first) + (operator === 'Gt' ? 1 : -1)) : first;
  return unmet && Object.fromEntries(unmet.map((requirement) => [requirement.key, fitting(requirement)]));
}
