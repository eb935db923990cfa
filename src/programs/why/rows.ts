/** Sorts the nodes that can't run a Pod into rows, one for each reason. */
import { selectorText } from '../../engine/api/selector-text.ts';
import type { ReadonlyPod } from '../../engine/plugin-api/scheduling/readonly-pod.ts';
import type { Row } from './answer.ts';
import { claimsOf, placeOf } from './claims.ts';
import type { Attempt, DryRun } from './dry-run.ts';
import { groupBy } from './group-by.ts';
import {
  type Obstacle,
  portUsers,
  repellingPods,
  selectorRequirements,
  takenPorts,
  unmet,
  unmetAffinity,
  untoleratedTaints,
} from './obstacle.ts';
import { hardSpreadConstraints, podAffinityTerms } from './pods.ts';
import {
  CORDON_TAINT,
  isControlPlaneTaint,
  problemTaints,
  progressOf,
  type Refusal,
  reasonText,
  refusalOf,
} from './reasons.ts';
import { amountText, missingShare, quantityText, roundedDown, shortagesOf } from './resources.ts';
import {
  agreeing,
  code,
  count,
  domainName,
  named,
  podNames,
  requirementText,
  series,
  taintText,
} from './words.ts';

/** One reason gets at most this many rows, such as one for each taint. If there are more, they share a row. */
const VARIANTS_MAX = 4;

type ByRefusal = Partial<Record<Refusal, (obstacle: Obstacle) => string | undefined>>;

/** Wording that names the label, the taint or the rule. */
const specifics: ByRefusal = {
  taint(obstacle) {
    const taints = untoleratedTaints(obstacle);
    if (taints.some(isControlPlaneTaint)) return 'are reserved for the control plane';
    const problem = taints.map(({ key }) => problemTaints.get(key)).find(Boolean);
    return problem ?? `have ${named('taint', taints.map(taintText))}, which the Pod doesn't tolerate`;
  },
  labels(obstacle) {
    const missing = [...unmet(selectorRequirements(obstacle.pod), obstacle.node), ...unmetAffinity(obstacle)];
    if (missing.length === 0) return undefined;
    const texts = [...new Set(missing.map(requirementText))];
    const areLabels = missing.every(
      ({ operator, values }) => operator === 'Exists' || (operator === 'In' && values?.length === 1),
    );
    return areLabels
      ? `lack ${named('label', texts)}`
      : `don't have labels that match ${series(texts.map(code))}`;
  },
  ports: (obstacle) => `have another Pod on ${named('host port', takenPorts(obstacle).map(String))}`,
  volumePlace({ run, pod, node }) {
    const far = claimsOf(pod, run.cluster).find(
      (claim) => claim.volume && unmet(placeOf(claim), node).length > 0,
    );
    return (
      far &&
      `can't reach the volume for ${code(far.name)}, which needs ${series(placeOf(far).map(requirementText).map(code))}`
    );
  },
  noVolume({ run, pod }) {
    const open = claimsOf(pod, run.cluster).filter(({ volume }) => !volume);
    return `can't get a volume for the claim ${series(
      open.map(({ name }) => code(name)),
      'or',
    )}`;
  },
  spreadLabel({ pod, node }) {
    const missing = hardSpreadConstraints(pod).find(({ topologyKey }) => !(topologyKey in node.labels));
    return missing && `lack the label ${code(missing.topologyKey)}, which the Pod's spread constraint needs`;
  },
  spread({ pod }) {
    const [only, other] = hardSpreadConstraints(pod);
    if (!only || other) return undefined;
    return `would put too many ${code(selectorText(only.labelSelector))} Pods ${within(only.topologyKey, 'one')} (${code(`maxSkew: ${only.maxSkew}`)})`;
  },
  affinity: ({ pod }) =>
    `don't have ${series(neighbors(pod, 'podAffinity'))}, which this Pod's affinity requires`,
  antiAffinity: ({ pod }) =>
    `are ruled out by anti-affinity: there's already ${series(neighbors(pod, 'podAntiAffinity'), 'or')}`,
};

function within(topologyKey: string, which: string): string {
  const domain = domainName(topologyKey);
  return `${domain === 'node' ? 'on' : 'in'} ${which} ${domain}`;
}

const neighbors = (pod: ReadonlyPod, kind: 'podAffinity' | 'podAntiAffinity'): string[] =>
  podAffinityTerms(pod, kind).map(({ labelSelector, topologyKey }) => {
    const labels = selectorText(labelSelector);
    return `a Pod ${labels && `with ${code(labels)} `}${within(topologyKey, 'the same')}`;
  });

const runs = (pods: readonly ReadonlyPod[], { pod }: Obstacle): string | undefined =>
  pods.length > 0 ? `runs ${podNames(pods, pod)}` : undefined;

/** What follows a node's name. */
const details: ByRefusal = {
  resources({ pod, node, reasons }) {
    const shortages = shortagesOf(pod, node, reasons);
    const freeText = shortages.length > 1 ? amountText : quantityText;
    const texts = shortages.map(
      ({ resource, free, needed }) =>
        `${freeText(resource, roundedDown(resource, free))} free, ${quantityText(resource, needed)} needed`,
    );
    const nominated = node.pods.filter(({ spec }) => !spec.nodeName);
    if (nominated.length > 0) texts.push(`some is reserved for ${podNames(nominated, pod)}`);
    return texts.join('; ');
  },
  podCount: ({ node }) => `${node.pods.length} of ${count(node.allocatable.allowedPodNumber, 'Pod')}`,
  ports: (obstacle) => runs(portUsers(obstacle), obstacle),
  antiAffinity: (obstacle) => runs(repellingPods(obstacle, [obstacle.node]), obstacle),
  avoided: (obstacle) => runs(repellingPods(obstacle, [obstacle.node]), obstacle),
};

const textOf = (obstacle: Obstacle): string =>
  specifics[refusalOf(obstacle.reasons[0])]?.(obstacle) ?? reasonText(obstacle.reasons);

/** The problem that the scheduler would report next. A cordoned node's taint isn't a second problem. */
function nextProblem(obstacle: Obstacle, all: readonly string[]): string | undefined {
  if (refusalOf(obstacle.reasons[0]) === 'excluded') return undefined;
  const hasTaint = untoleratedTaints(obstacle).some(({ key }) => key !== CORDON_TAINT);
  const rest = all.filter(
    (reason) => !obstacle.reasons.includes(reason) && (hasTaint || refusalOf(reason) !== 'taint'),
  );
  const reasons = rest.filter((reason) => refusalOf(reason) === refusalOf(rest[0]));
  return reasons.length > 0 ? textOf({ ...obstacle, reasons }) : undefined;
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

/** The rows are in the order of the scheduler's checks, so the nodes that got furthest come last. */
export function rowsOf(
  run: DryRun,
  pod: ReadonlyPod,
  { statuses }: Attempt,
  obstacles: ReadonlyMap<string, readonly string[]>,
): Row[] {
  const nodes = run.nodes
    .map(({ name }) => {
      const obstacle = { run, pod, node: run.nodeFor(pod, name), reasons: statuses.get(name).reasons };
      return {
        name,
        reasons: obstacle.reasons,
        text: textOf(obstacle),
        detail: details[refusalOf(obstacle.reasons[0])]?.(obstacle),
        next: nextProblem(obstacle, obstacles.get(name) ?? []),
        missing: missingShare(shortagesOf(pod, obstacle.node, obstacle.reasons)),
      };
    })
    .sort((a, b) => a.missing - b.missing || byName(a.name, b.name));
  const rows = [...groupBy(nodes, ({ reasons }) => reasons.join()).values()].flatMap((sameReason) => {
    const variants = [...groupBy(sameReason, ({ text }) => text).values()];
    const isShared = variants.length > VARIANTS_MAX;
    return (isShared ? [sameReason] : variants).map((group): Row => {
      const [{ reasons, text, next }] = group;
      const hasNext = next && group.every((node) => node.next === next);
      return {
        count: group.length,
        text: agreeing(group.length, isShared ? reasonText(reasons) : text),
        reasons,
        also: hasNext
          ? `On top of that, ${group.length === 1 ? 'it' : 'they'} ${agreeing(group.length, next)}.`
          : undefined,
        nodes: group.map((node) => ({
          name: node.name,
          detail: isShared ? agreeing(1, node.text) : node.detail,
        })),
      };
    });
  });
  return rows
    .sort(
      (a, b) =>
        progressOf(a.reasons) - progressOf(b.reasons) ||
        b.reasons.length - a.reasons.length ||
        b.count - a.count,
    )
    .map(afterLabels);
}

/** Right after the nodes that lack a label, it helps to say that the others have it. */
function afterLabels(row: Row, index: number, rows: readonly Row[]): Row {
  const label = /^lacks? (the labels?) /.exec(rows[index - 1]?.text ?? '')?.[1];
  if (!label || refusalOf(row.reasons[0]) !== 'resources') return row;
  return { ...row, text: agreeing(row.count, row.text.replace(/^\S+ have/, `have ${label}, but not`)) };
}
