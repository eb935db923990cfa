/** Lists the reader's policies and webhooks, with the requests that each one is about. */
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

export interface Rule {
  readonly name: string;
  readonly isValidating: boolean;
  readonly isHook?: boolean;
  readonly match: MatchResources;
  /** The `matchResources` of a policy's bindings, with their names. */
  readonly bindings: readonly (MatchResources & { readonly name?: string | undefined })[];
  readonly conditions: readonly string[];
  /** Each of its bindings skips a request for which it finds no params. */
  readonly needsParams?: boolean;
  readonly paramKind?: ParamKind | undefined;
  /** A policy's `spec` as JSON. It's empty for a hook, which is only judged by running it. */
  readonly source: string;
}

export const rulesOf = ({ server, options }: TrialParts): Rule[] =>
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

export const resourceRulesOf = (rules: readonly Rule[]): NamedRule[] =>
  rules.flatMap(({ match }) => match.resourceRules ?? []);

export function summaryOf(rule: Rule): TrialRule {
  const { name, isValidating, isHook = false, match, bindings, conditions, needsParams, source } = rule;
  const ofBindings = bindings.map((each) => limitsOf(each, 'only ').join(', '));
  const limits = [
    ...limitsOf(match, ''),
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

function limitsOf(match: MatchResources, prefix: string): string[] {
  const { resourceRules = [], excludeResourceRules = [], namespaceSelector, objectSelector } = match;
  return [
    [prefix, resourceRules.map(ruleWords).join(', or ')],
    ['but not ', excludeResourceRules.map(ruleWords).join(' or ')],
    ['in namespaces with ', selectorWords(namespaceSelector)],
    ['with the labels ', selectorWords(objectSelector)],
  ].flatMap(([before, words]) => (words ? `${before}${words}` : []));
}

function ruleWords(rule: NamedRule): string {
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

const selectorWords = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string =>
  [
    ...Object.entries(matchLabels).map((label) => label.join('=')),
    ...matchExpressions.map(({ key, operator, values = [] }) =>
      `${key} ${operator} ${values.join(', ')}`.trim(),
    ),
  ]
    .map((words) => `\`${words}\``)
    .join(' and ');
