/** Reads what the reader's policies and plugins decided about a Pod. */
import type { ValidatingAdmissionPolicy } from '@one-pod/simulator/internal/apiserver/admission/policies/policy.ts';
import type { InstalledRule } from '../../admission/startup/observe.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { type RuleVerdict, sortBySeverity, verdictsIn } from '../../questions/rule-verdicts.ts';
import { filtersPassed, type SchedulingCycle } from '../../questions/scheduling.ts';
import { objectsOf } from '../../questions/versions.ts';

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

/** Whether the scheduler asked a plugin about any node. */
export function wasAskedAboutNode({ kind, name }: InstalledRule, cycle: SchedulingCycle): boolean {
  if (kind === 'score') return cycle.scored?.data.plugins.some(({ plugin }) => plugin === name) ?? false;
  const { plugins = [], skipped = [] } = cycle.filtered?.data ?? {};
  const position = skipped.includes(name) ? -1 : plugins.indexOf(name);
  return position >= 0 && [...filtersPassed(cycle).values()].some((passed) => passed >= position);
}
