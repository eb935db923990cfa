/**
 * Detects when a rule's `namespaceSelector` skipped or matched a request because of a guess: a namespace or a
 * label that the reader didn't supply.
 */
import type { Namespace } from '../../api/generated/core-v1.ts';
import { labelSelector } from '../../api/selectors.ts';
import { matchedBy } from '../../apiserver/admission/policies/bound-policies.ts';
import type { MatchResources } from '../../apiserver/admission/policies/policy.ts';
import type { AdmissionAttributes, AdmissionContext } from '../../plugin-api/admission/admission.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { type Guesses, labelsGuess, NAMESPACE_GUESS } from './guesses.ts';
import type { AdmissionRule } from './rules.ts';
import type { Guess } from './trace-events.ts';

type Requirement = NonNullable<NonNullable<MatchResources['namespaceSelector']>['matchExpressions']>[number];

interface SelectorGuesses {
  /** A guess that kept one of the rule's bindings from matching. */
  readonly skipped?: Guess | undefined;
  /** A guess without which the bindings that decided the rule's answer wouldn't have matched. */
  readonly matched?: Guess | undefined;
}

/**
 * Finds the guesses that affected the rule's selectors for one request. `events` are that request's trace
 * events.
 */
export function findSelectorGuesses(
  rule: AdmissionRule,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  guesses: Guesses,
  events: readonly TraceEvent[],
): SelectorGuesses {
  const { namespace, resource } = attributes;
  // A webhook has no bindings, so treat it as having one that matches everything.
  const all = (rule.bindings.length > 0 ? rule.bindings : [{}]).map(
    (binding: AdmissionRule['bindings'][number]) => ({
      binding,
      requirements: [rule.match, binding].flatMap(requirementsOf),
    }),
  );
  if (namespace === '' || resource.resource === 'namespaces') return {};
  if (all.every(({ requirements }) => requirements.length === 0)) return {};
  const labels = context.server.lookup<Namespace>('', 'namespaces', '', namespace)?.metadata.labels ?? {};
  const bindings = all
    .filter(({ binding }) =>
      [rule.match, binding].every((each) =>
        matchedBy({ ...each, namespaceSelector: {} }, attributes, context),
      ),
    )
    .map(({ binding: { name }, requirements }) => ({
      name,
      requirements,
      unmet: requirements.filter((each) => !labelSelector({ matchExpressions: [each] }).matches(labels)),
    }));
  const isGuessed = ({ key }: Requirement): boolean => !guesses.knowsLabel(namespace, key);
  const ofNamespace = guesses.lacksNamespace(attributes) ? NAMESPACE_GUESS : undefined;

  const skipping = bindings.filter(({ unmet }) => unmet.length > 0);
  const lacking = skipping.find(({ unmet }) => unmet.every(isGuessed))?.unmet;
  const skipped = lacking
    ? labelsGuess(namespace, lacking.map((each) => describeRequirement(each, true)).join(' and '))
    : skipping[0] && ofNamespace;

  const matching = bindings.filter(({ unmet }) => unmet.length === 0);
  const objecting = objectingBindings(rule, events);
  const deciding = matching.filter(({ name = '' }) => objecting.length === 0 || objecting.includes(name));
  const needAll = (test: (requirement: Requirement) => boolean): boolean =>
    deciding.length > 0 && deciding.every(({ requirements }) => requirements.some(test));
  if (!needAll(isGuessed)) return { skipped, matched: needAll(needsLabel) ? ofNamespace : undefined };
  const ways = deciding[0]?.requirements.filter(isGuessed).map((each) => describeRequirement(each, false));
  return { skipped, matched: labelsGuess(namespace, [...new Set(ways)].join(' or ')) };
}

/** The names of the policy's bindings that denied the request, or else of those that warned. */
function objectingBindings({ name }: AdmissionRule, events: readonly TraceEvent[]): string[] {
  const answers = events.flatMap(({ kind, data }) =>
    kind === 'admission.validated' && data.message && data.hook === name ? data : [],
  );
  const denials = answers.filter(({ allowed }) => !allowed);
  return (denials.length > 0 ? denials : answers).flatMap(({ binding }) => binding ?? []);
}

function requirementsOf({ namespaceSelector = {} }: MatchResources): Requirement[] {
  const { matchLabels = {}, matchExpressions = [] } = namespaceSelector;
  return [
    ...Object.entries(matchLabels).map(([key, value]) => ({ key, operator: 'In' as const, values: [value] })),
    ...matchExpressions,
  ];
}

const needsLabel = ({ operator }: Requirement): boolean => operator === 'In' || operator === 'Exists';

/**
 * Describes a namespace that meets or fails a requirement, such as "has `env=prod`" or "lacks `env=prod`".
 */
function describeRequirement(requirement: Requirement, isMet: boolean): string {
  const { key, values = [] } = requirement;
  const labels = (values.length > 0 ? values.map((value) => `${key}=${value}`) : [key]).map(
    (each) => `\`${each}\``,
  );
  return needsLabel(requirement) === isMet ? `has ${labels.join(' or ')}` : `lacks ${labels.join(' and ')}`;
}
