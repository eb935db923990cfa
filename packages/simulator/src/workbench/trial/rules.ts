/**
 * Lists the reader's admission policies and webhooks (their "rules"), and describes the requests that each
 * matches.
 */
import type { LabelSelector } from '../../api/generated/core-v1.ts';
import { POLICY_GROUP } from '../../apiserver/admission/links.ts';
import type {
  MatchResources,
  NamedRule,
  ParamKind,
  PolicyBinding,
  ValidatingAdmissionPolicy,
} from '../../apiserver/admission/policies/policy.ts';
import { matchedRequests } from './matched-requests.ts';
import type { TrialParts } from './parts.ts';
import type { TrialRule } from './trace-events.ts';

export interface AdmissionRule {
  readonly name: string;
  readonly isValidating: boolean;
  readonly isHook?: boolean;
  readonly match: MatchResources;
  /** The `matchResources` of a policy's bindings, with their names. */
  readonly bindings: readonly (MatchResources & { readonly name?: string | undefined })[];
  readonly conditions: readonly string[];
  /** Whether all of the policy's bindings skip a request for which they find no params. */
  readonly needsParams?: boolean;
  readonly paramKind?: ParamKind | undefined;
  /** A policy's `spec` as JSON, for static analysis. Empty for a hook. */
  readonly source: string;
}

export const rulesOf = ({ server, options }: TrialParts): AdmissionRule[] =>
  (['mutating', 'validating'] as const).flatMap((phase) => {
    const isValidating = phase === 'validating';
    const bindings = server.list<PolicyBinding>(POLICY_GROUP, `${phase}admissionpolicybindings`);
    const policies = server
      .list<ValidatingAdmissionPolicy>(POLICY_GROUP, `${phase}admissionpolicies`)
      .map(({ metadata: { name = '' }, spec }) => ({
        name,
        isValidating,
        match: spec.matchConstraints ?? {},
        bindings: bindings.flatMap(({ metadata, spec }) =>
          spec.policyName === name ? { ...spec.matchResources, name: metadata.name } : [],
        ),
        conditions: (spec.matchConditions ?? []).map(({ expression }) => expression),
        needsParams:
          spec.paramKind !== undefined &&
          bindings.every(
            ({ spec }) => spec.policyName !== name || spec.paramRef?.parameterNotFoundAction === 'Allow',
          ),
        paramKind: spec.paramKind,
        source: JSON.stringify(spec),
      }));
    const hooks = (options.admission?.[phase] ?? []).map((hook) => ({
      name: hook.name,
      isValidating,
      isHook: true,
      match: { ...hook, resourceRules: hook.rules },
      bindings: [],
      conditions: (hook.matchConditions ?? []).map(({ expression }) => expression),
      source: '',
    }));
    return [...policies, ...hooks];
  });

export const resourceRulesOf = (rules: readonly AdmissionRule[]): NamedRule[] =>
  rules.flatMap(({ match }) => match.resourceRules ?? []);

export function summarizeRule(rule: AdmissionRule): TrialRule {
  const { name, isValidating, isHook = false, match, bindings, conditions, needsParams, source } = rule;
  const ofBindings = bindings.map((each) => describeMatch(each, 'only ').join(', '));
  const limits = [
    ...describeMatch(match, ''),
    ofBindings.includes('') ? '' : ofBindings.join(', or '),
    needsParams ? 'if its binding finds params' : '',
    ...conditions.map((expression) => `if \`${expression.trim().replace(/\s+/g, ' ')}\``),
  ];
  return {
    name,
    isValidating,
    isHook,
    waitsFor: limits.filter(Boolean).join(', '),
    ...matchedRequests(match, bindings),
    readsUser: /userInfo|authorizer/.test(source + conditions.join()),
  };
}

function describeMatch(match: MatchResources, prefix: string): string[] {
  const { resourceRules = [], excludeResourceRules = [], namespaceSelector, objectSelector } = match;
  return [
    [prefix, resourceRules.map(describeResourceRule).join(', or ')],
    ['but not ', excludeResourceRules.map(describeResourceRule).join(' or ')],
    ['in namespaces with ', describeSelector(namespaceSelector)],
    ['with the labels ', describeSelector(objectSelector)],
  ].flatMap(([before, text]) => (text ? `${before}${text}` : []));
}

function describeResourceRule(rule: NamedRule): string {
  const { operations, apiGroups = ['*'], apiVersions = ['*'], resources, resourceNames = [], scope } = rule;
  const groups = apiGroups.filter((group) => group !== '' && group !== '*');
  return [
    `${operations.includes('*') ? 'any operation' : operations.join(' or ')} of \`${resources.join(', ')}\``,
    groups.length > 0 && `in the API group \`${groups.join(', ')}\``,
    apiGroups.join() === '' && 'in the core API group',
    !apiVersions.some((each) => each === '*' || each === 'v1') && `in version \`${apiVersions.join(', ')}\``,
    scope && scope !== '*' && `with the scope \`${scope}\``,
    resourceNames.length > 0 && `named \`${resourceNames.join(', ')}\``,
  ]
    .filter(Boolean)
    .join(' ');
}

const describeSelector = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string =>
  [
    ...Object.entries(matchLabels).map((label) => label.join('=')),
    ...matchExpressions.map(({ key, operator, values = [] }) =>
      `${key} ${operator} ${values.join(', ')}`.trim(),
    ),
  ]
    .map((text) => `\`${text}\``)
    .join(' and ');
