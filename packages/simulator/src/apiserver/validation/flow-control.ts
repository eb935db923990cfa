/** Validates flow schemas and priority levels. Source: pkg/apis/flowcontrol/validation. */

import type {
  FlowSchema,
  LimitResponse,
  NonResourcePolicyRule,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
  ResourcePolicyRule,
  Subject,
} from '../../api/generated/flowcontrol-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors } from '../../api/validation/names.ts';
import type { Validation } from '../resource.ts';
import { type Check, eachItem, requireOneOf } from './checks.ts';
import { validateMetadata } from './metadata.ts';

const PRECEDENCE_MAX = 10_000;
const QUEUES_MAX = 10_000_000;
const HASH_BITS_MAX = 60;
const verbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];

export const flowSchema: Validation<FlowSchema> = {
  validate: ({ metadata, spec }) => {
    const errors = validateMetadata(metadata);
    const { matchingPrecedence: precedence = 0, rules = [], distinguisherMethod } = spec ?? {};
    const refuse = (why: string): void => errors.invalid('spec.matchingPrecedence', precedence, why);
    if (precedence <= 0) refuse('must be a positive value');
    if (precedence > PRECEDENCE_MAX) refuse(`must not be greater than ${PRECEDENCE_MAX}`);
    if (precedence === 1 && metadata.name !== 'exempt')
      refuse("only the schema named 'exempt' may have matchingPrecedence 1");
    if (distinguisherMethod && !['ByNamespace', 'ByUser'].includes(distinguisherMethod.type))
      errors.notSupported('spec.distinguisherMethod.type', { Type: distinguisherMethod.type ?? '' }, [
        'ByNamespace',
        'ByUser',
      ]);
    const level = spec?.priorityLevelConfiguration?.name;
    const field = 'spec.priorityLevelConfiguration.name';
    if (!level) errors.required(field, 'must reference a priority level');
    else errors.allInvalid(field, level, dnsSubdomainErrors(level));
    eachItem(rules, 'spec.rules', (rule, at) => validateRule(rule, at, errors));
    return errors.causes;
  },
  validateUpdate: (object) => flowSchema.validate?.(object) ?? [],
};

function validateRule(
  { subjects = [], resourceRules = [], nonResourceRules = [] }: DeepReadonly<PolicyRulesWithSubjects>,
  field: string,
  errors: ErrorList,
): void {
  if (subjects.length === 0) errors.required(`${field}.subjects`, 'subjects must contain at least one value');
  eachItem(subjects, `${field}.subjects`, (subject, at) => validateSubject(subject, at, errors));
  if (resourceRules.length + nonResourceRules.length === 0)
    errors.required(field, 'at least one of resourceRules and nonResourceRules has to be non-empty');
  eachItem(resourceRules, `${field}.resourceRules`, (rule, at) => validateResourceRule(rule, at, errors));
  eachItem(nonResourceRules, `${field}.nonResourceRules`, (rule, at) =>
    validateNonResourceRule(rule, at, errors),
  );
}

const subjectFields = { Group: 'group', ServiceAccount: 'serviceAccount', User: 'user' } as const;

const validateSubject: Check<Subject> = (subject, field, errors) => {
  const kinds = Object.keys(subjectFields) as (keyof typeof subjectFields)[];
  const kind = kinds.find((each) => each === subject.kind);
  if (!kind) return errors.notSupported(`${field}.kind`, subject.kind, kinds);
  const details = subject[subjectFields[kind]];
  const at = `${field}.${subjectFields[kind]}`;
  if (!details) errors.required(at, `${subjectFields[kind]} is required when subject kind is '${kind}'`);
  else {
    if (!details.name) errors.required(`${at}.name`);
    else if (kind === 'ServiceAccount' && details.name !== '*')
      errors.allInvalid(`${at}.name`, details.name, dnsSubdomainErrors(details.name));
    if (kind === 'ServiceAccount') {
      const { namespace } = details as { namespace?: string };
      if (!namespace) errors.required(`${at}.namespace`, 'must specify namespace for service account');
      else errors.allInvalid(`${at}.namespace`, namespace, dnsLabelErrors(namespace));
    }
  }
  for (const other of kinds) {
    const name = subjectFields[other];
    if (other !== kind && subject[name])
      errors.forbidden(`${field}.${name}`, `${name} is forbidden when subject kind is not '${other}'`);
  }
};

/** Checks that a list isn't empty, and that `*` isn't combined with other items. */
function validateList(
  list: readonly string[],
  field: string,
  errors: ErrorList,
  { missing, others }: { readonly missing: string; readonly others: string },
): void {
  if (list.length === 0) errors.required(field, missing);
  else if (list.includes('*') && list.length > 1)
    errors.invalid(field, list, `if '*' is present, must not specify other ${others}`);
}

const validateVerbs: Check<readonly string[]> = (ruleVerbs, field, errors) => {
  validateList(ruleVerbs, field, errors, {
    missing: 'verbs must contain at least one value',
    others: 'verbs',
  });
  if (!ruleVerbs.includes('*') && ruleVerbs.some((verb) => !verbs.includes(verb)))
    errors.notSupported(field, ruleVerbs, verbs);
};

const validateResourceRule: Check<ResourcePolicyRule> = (rule, field, errors) => {
  const { apiGroups = [], resources = [], namespaces = [], clusterScope } = rule;
  validateVerbs(rule.verbs ?? [], `${field}.verbs`, errors);
  validateList(apiGroups, `${field}.apiGroups`, errors, {
    missing: 'resource rules must supply at least one api group',
    others: 'api groups',
  });
  validateList(resources, `${field}.resources`, errors, {
    missing: 'resource rules must supply at least one resource',
    others: 'resources',
  });
  if (namespaces.length > 0 || !clusterScope)
    validateList(namespaces, `${field}.namespaces`, errors, {
      missing: 'resource rules that are not cluster scoped must supply at least one namespace',
      others: 'namespaces',
    });
  if (namespaces.includes('*')) return;
  eachItem(namespaces, `${field}.namespaces`, (namespace, at) => {
    for (const error of dnsLabelErrors(namespace))
      errors.invalid(at, namespace, `each member of this list must be '*' or a DNS-1123 label; ${error}`);
  });
};

const validateNonResourceRule: Check<NonResourcePolicyRule> = (rule, field, errors) => {
  validateVerbs(rule.verbs ?? [], `${field}.verbs`, errors);
  const { nonResourceURLs = [] } = rule;
  validateList(nonResourceURLs, `${field}.nonResourceURLs`, errors, {
    missing: 'nonResourceURLs must contain at least one value',
    others: 'non-resource URLs',
  });
  if (nonResourceURLs.includes('*')) return;
  eachItem(nonResourceURLs, `${field}.nonResourceURLs`, (path, at) => {
    const error = pathError(path);
    if (error) errors.invalid(at, path, error);
  });
};

function pathError(path: string): string | undefined {
  if (path === '') return 'must not be empty';
  if (path === '/') return undefined;
  if (!path.startsWith('/')) return 'must start with slash';
  if (path.includes(' ')) return 'must not contain white-space';
  if (path.includes('//')) return 'must not contain double slash';
  return /^[^*]*(\/\*)?$/.test(path) ? undefined : 'wildcard can only do suffix matching';
}

export const priorityLevel: Validation<PriorityLevelConfiguration> = {
  validate: ({ metadata, spec }) => {
    const errors = validateMetadata(metadata);
    const { type, limited, exempt } = spec ?? {};
    if ((metadata.name === 'exempt') !== (type === 'Exempt'))
      errors.invalid('spec.type', type ?? '', "must be 'Exempt' if and only if `name` is 'exempt'");
    requireOneOf('spec.type', type, ['Exempt', 'Limited'], errors);
    if (type === 'Exempt' && limited)
      errors.forbidden('spec.limited', 'must be nil if the type is not Limited');
    if (type === 'Limited' && exempt) errors.forbidden('spec.exempt', 'must be nil if the type is Limited');
    if (type === 'Limited' && !limited)
      errors.required('spec.limited', 'must not be empty when type is Limited');
    const [name, config] = type === 'Exempt' ? ['exempt', exempt] : ['limited', limited];
    const { nominalConcurrencyShares: shares = 0, lendablePercent: lendable } = config ?? {};
    const field = `spec.${name}`;
    if (shares < 0)
      errors.invalid(`${field}.nominalConcurrencyShares`, shares, 'must be a non-negative integer');
    if (type === 'Limited' && limited)
      validateLimitResponse(limited.limitResponse, `${field}.limitResponse`, errors);
    if (lendable !== undefined) errors.range(`${field}.lendablePercent`, lendable, 0, 100);
    const { borrowingLimitPercent } = limited ?? {};
    if (borrowingLimitPercent !== undefined && borrowingLimitPercent < 0) {
      const why = 'if specified, must be a non-negative integer';
      errors.invalid(`${field}.borrowingLimitPercent`, borrowingLimitPercent, why);
    }
    return errors.causes;
  },
  validateUpdate: (object) => priorityLevel.validate?.(object) ?? [],
};

const validateLimitResponse: Check<LimitResponse | undefined> = (response, field, errors) => {
  const { type, queuing } = response ?? {};
  if (!type) return errors.required(`${field}.type`);
  if (type === 'Reject') {
    const why = 'must be nil if limited.limitResponse.type is not Limited';
    if (queuing) errors.forbidden(`${field}.queuing`, why);
    return;
  }
  if (type !== 'Queue') return errors.notSupported(`${field}.type`, type, ['Queue', 'Reject']);
  if (!queuing)
    return errors.required(`${field}.queuing`, 'must not be empty if limited.limitResponse.type is Limited');
  const { queues, handSize, queueLengthLimit } = queuing;
  const refuse = (name: string, value: number, why: string): void =>
    errors.invalid(`${field}.queuing.${name}`, value, why);
  if (queueLengthLimit <= 0) refuse('queueLengthLimit', queueLengthLimit, 'must be positive');
  if (queues <= 0) refuse('queues', queues, 'must be positive');
  else if (queues > QUEUES_MAX) refuse('queues', queues, `must not be greater than ${QUEUES_MAX}`);
  if (handSize <= 0) refuse('handSize', handSize, 'must be positive');
  else if (handSize > queues) refuse('handSize', handSize, `should not be greater than queues (${queues})`);
  else {
    const bits = entropyBits(queues, handSize);
    const what = `required entropy bits of deckSize ${queues} and handSize ${handSize}`;
    if (bits > HASH_BITS_MAX)
      refuse('handSize', handSize, `${what} should not be greater than ${HASH_BITS_MAX}`);
  }
};

/**
 * Returns how many hash bits shuffle sharding needs to pick `handSize` queues out of `deckSize`.
 * Source: k8s.io/apiserver/pkg/util/shufflesharding.
 */
function entropyBits(deckSize: number, handSize: number): number {
  let hands = 1n;
  for (let dealt = 0; dealt < handSize; dealt++) hands *= BigInt(deckSize - dealt);
  return (hands - 1n).toString(2).length;
}
