/** Reads what the reader's policies and plugins decided about a Pod, and compares that between two runs. */
import type { ValidatingAdmissionPolicy } from '@one-pod/simulator/internal/apiserver/admission/policies/policy.ts';
import type { InstalledRule } from '../../admission/startup/observe.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import {
  type AdmissionResult,
  type RuleVerdict,
  sortBySeverity,
  verdictsIn,
} from '../../questions/rule-verdicts.ts';
import { filtersPassed, type SchedulingCycle } from '../../questions/scheduling.ts';
import { objectsOf } from '../../questions/versions.ts';
import { formatList } from '../../words.ts';

/** Lists a run's policies, webhooks and scheduler plugins. */
export function listInstalledRules({ run }: PodLife): InstalledRule[] {
  const policies = objectsOf<ValidatingAdmissionPolicy>(run, 'ValidatingAdmissionPolicy').map(
    ({ metadata: { name = '' }, spec }): InstalledRule => ({
      kind: 'policy',
      name,
      matches: spec?.matchConstraints?.resourceRules,
    }),
  );
  return [...policies, ...(run.observed?.rules ?? [])];
}

/** Returns "your policy", or "your policy no-latest" if there are several. */
export const formatRule = ({ kind, name }: InstalledRule, rules: readonly InstalledRule[]): string =>
  rules.filter((each) => each.kind === kind).length > 1 ? `your ${kind} ${name}` : `your ${kind}`;

/** Returns a policy's or a webhook's most severe verdict, or undefined if the request never reached it. */
export const verdictOf = ({ name }: InstalledRule, { request }: PodLife): RuleVerdict | undefined =>
  sortBySeverity(request.flatMap(verdictsIn)).find(({ by }) => by === name);

/** Maps each node that a plugin was asked about to its points. A filter gives 1 if the node passes, or else 0. */
export function readNodeResults({ kind, name }: InstalledRule, cycle?: SchedulingCycle): Map<string, number> {
  if (kind === 'score') {
    const { nodes = [], plugins = [] } = cycle?.scored?.data ?? {};
    const points = plugins.find(({ plugin }) => plugin === name)?.normalized ?? [];
    return new Map(points.map((each, index) => [nodes[index] ?? '', each]));
  }
  const { plugins = [], skipped = [] } = cycle?.filtered?.data ?? {};
  const position = skipped.includes(name) ? -1 : plugins.indexOf(name);
  if (!cycle || position < 0) return new Map();
  const asked = [...filtersPassed(cycle)].filter(([, passed]) => passed >= position);
  return new Map(asked.map(([node, passed]) => [node, Number(passed > position)]));
}

/** Says how the first rule that decides differently in `other` does so, as in "your policy would reject the Pod". */
export function describeOtherDecision(other: PodLife, actual: PodLife): string | undefined {
  const rules = listInstalledRules(actual);
  for (const rule of rules.filter(({ kind }) => kind !== 'webhook')) {
    const decision = (rule.kind === 'policy' ? comparePolicy : comparePlugin)(rule, other, actual);
    if (decision) return `${formatRule(rule, rules)} would ${decision}`;
  }
  return undefined;
}

const policyVerbs: Partial<Record<AdmissionResult, string>> = {
  denied: 'reject',
  failed: 'fail and reject',
  warned: 'warn about',
  audited: 'audit',
  allowed: 'allow',
  'not matched': 'skip',
};

function comparePolicy(rule: InstalledRule, other: PodLife, actual: PodLife): string | undefined {
  const [result, actualResult] = [verdictOf(rule, other)?.result, verdictOf(rule, actual)?.result];
  if (!result || !actualResult || result === actualResult) return undefined;
  return policyVerbs[result] ? `${policyVerbs[result]} the Pod` : 'fail';
}

function comparePlugin(rule: InstalledRule, other: PodLife, actual: PodLife): string | undefined {
  const [hasFailed, hasActualFailed] = [other, actual].map(({ cycle }) => {
    const { plugin, point } = cycle?.failed?.data.error ?? {};
    return plugin === rule.name && point?.toLowerCase() === rule.kind;
  });
  if (hasFailed && !hasActualFailed) return 'fail';
  const [results, actualResults] = [readNodeResults(rule, other.cycle), readNodeResults(rule, actual.cycle)];
  // Only compare the nodes that the plugin saw in both runs. The built-in filters decided about the rest.
  const nodes = [...results.keys()].filter((node) => actualResults.has(node));
  if (rule.kind === 'filter') {
    const changed = nodes.filter((node) => results.get(node) !== actualResults.get(node));
    const refused = changed.filter((node) => !results.get(node));
    if (refused.length > 0) return `rule out ${formatList(refused)}`;
    return changed.length > 0 ? `allow ${formatList(changed)}` : undefined;
  }
  const findFavorites = (points: ReadonlyMap<string, number>, among = nodes): string[] => {
    const best = Math.max(...among.map((node) => points.get(node) ?? 0));
    return among.filter((node) => points.get(node) === best);
  };
  if (findFavorites(results).join() === findFavorites(actualResults).join()) return undefined;
  const favorites = findFavorites(results, [...results.keys()]);
  return favorites.length === results.size ? 'prefer no node' : `prefer ${formatList(favorites)}`;
}
