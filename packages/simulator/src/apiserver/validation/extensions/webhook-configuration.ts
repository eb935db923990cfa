/**
 * Validates a MutatingWebhookConfiguration or a ValidatingWebhookConfiguration.
 * Source: pkg/apis/admissionregistration/validation/validation.go;
 * k8s.io/apiserver/pkg/util/webhook/validation.go.
 */

import type { LabelSelector } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, label1035Errors } from '../../../api/validation/names.ts';
import { type Check, eachItem, requireUnique, type Validate, type Warnings } from '../checks.ts';
import { validateLenientMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { type CompileCheck, validateMatchConditions } from './match-conditions.ts';

export interface RuleWithOperations {
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly scope?: string;
}

interface Webhook {
  readonly name?: string;
  readonly clientConfig?: {
    readonly url?: string;
    readonly service?: {
      readonly namespace?: string;
      readonly name?: string;
      readonly path?: string;
      readonly port?: number;
    };
  };
  readonly rules?: readonly RuleWithOperations[];
  readonly failurePolicy?: string;
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly sideEffects?: string;
  readonly timeoutSeconds?: number;
  readonly admissionReviewVersions?: readonly string[];
  readonly reinvocationPolicy?: string;
  readonly matchConditions?: readonly { readonly name?: string; readonly expression?: string }[];
}

const VERSIONS = ['v1', 'v1beta1'];

export const validate: Validate<KubeObject> = (configuration) =>
  validateWebhookConfiguration(configuration, () => undefined);

export const validateUpdate = validate;

/** The name suffix that's reserved for configurations which the API server loads from its own disk. */
const STATIC_SUFFIX = '.static.k8s.io';

export const warnings: Warnings<KubeObject> = ({ metadata }) =>
  metadata.name?.endsWith(STATIC_SUFFIX)
    ? [
        `metadata.name: names ending with "${STATIC_SUFFIX}" are reserved for static manifest-based configurations and cannot be managed via the API`,
      ]
    : [];

export function validateWebhookConfiguration(
  configuration: DeepReadonly<KubeObject>,
  compileError: CompileCheck,
): readonly ReasonCause[] {
  const { webhooks = [] } = configuration as { webhooks?: readonly Webhook[] };
  const errors = validateLenientMetadata(configuration.metadata);
  const names = new Set<string>();
  eachItem(webhooks, 'webhooks', (webhook, at) => {
    const mutates = configuration.kind === 'MutatingWebhookConfiguration';
    validateWebhook(at, webhook, mutates, errors, compileError);
    validateReviewVersions(webhook.admissionReviewVersions ?? [], `${at}.admissionReviewVersions`, errors);
    if (webhook.name) requireUnique(`${at}.name`, webhook.name, names, errors);
  });
  return errors.causes;
}

function validateWebhook(
  at: string,
  webhook: Webhook,
  mutates: boolean,
  errors: ErrorList,
  compileError: CompileCheck,
): void {
  const { name = '', sideEffects, timeoutSeconds = 10, rules = [], matchConditions = [] } = webhook;
  validateName(`${at}.name`, name, errors);
  for (const [index, rule] of rules.entries()) validateRule(rule, `${at}.rules[${index}]`, errors);
  errors.oneOf(`${at}.failurePolicy`, webhook.failurePolicy, ['Fail', 'Ignore']);
  errors.oneOf(`${at}.matchPolicy`, webhook.matchPolicy, ['Equivalent', 'Exact']);
  if (sideEffects === undefined)
    errors.required(`${at}.sideEffects`, 'must specify one of None, NoneOnDryRun');
  errors.oneOf(`${at}.sideEffects`, sideEffects, ['None', 'NoneOnDryRun']);
  if (timeoutSeconds < 1 || timeoutSeconds > 30) {
    const why = 'the timeout value must be between 1 and 30 seconds';
    errors.invalid(`${at}.timeoutSeconds`, timeoutSeconds, why);
  }
  validateSelector(webhook.namespaceSelector, `${at}.namespaceSelector`, errors);
  validateSelector(webhook.objectSelector, `${at}.objectSelector`, errors);
  if (mutates) errors.oneOf(`${at}.reinvocationPolicy`, webhook.reinvocationPolicy, ['IfNeeded', 'Never']);
  validateClientConfig(webhook.clientConfig ?? {}, `${at}.clientConfig`, errors);
  validateMatchConditions(`${at}.matchConditions`, matchConditions, errors, compileError);
}

function validateName(field: string, name: string, errors: ErrorList): void {
  if (name === '') return errors.required(field);
  const messages = dnsSubdomainErrors(name);
  if (messages.length > 0) errors.invalid(field, name, messages.join(','));
  else if (name.split('.').length < 3)
    errors.invalid(field, name, 'should be a domain with at least three segments separated by dots');
}

export const validateRule: Check<RuleWithOperations> = (rule, at, errors) => {
  const { operations = [], apiGroups = [], apiVersions = [], resources = [], scope } = rule;
  const validateWildcardList = (field: string, list: readonly string[], what: string): void => {
    if (list.length === 0) errors.required(`${at}.${field}`);
    if (list.length > 1 && list.includes('*'))
      errors.invalid(`${at}.${field}`, list, `if '*' is present, must not specify other ${what}`);
  };
  validateWildcardList('operations', operations, 'operations');
  const known = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];
  eachItem(operations, `${at}.operations`, (operation, field) => errors.oneOf(field, operation, known));
  validateWildcardList('apiGroups', apiGroups, 'API groups');
  validateWildcardList('apiVersions', apiVersions, 'API versions');
  for (const [index, version] of apiVersions.entries())
    if (version === '') errors.required(`${at}.apiVersions[${index}]`);
  validateResources(`${at}.resources`, resources, errors);
  errors.oneOf(`${at}.scope`, scope, ['*', 'Cluster', 'Namespaced']);
};

function validateResources(field: string, resources: readonly string[], errors: ErrorList): void {
  if (resources.length === 0) errors.required(field);
  const resourcesWithWildcard = new Set<string>();
  const subresourcesWithWildcard = new Set<string>();
  for (const [index, resource] of resources.entries()) {
    const at = `${field}[${index}]`;
    if (resource === '') {
      errors.required(at);
      continue;
    }
    const [plural = '', subresource] = resource.split(/\/(.*)/);
    if (subresource === undefined) continue;
    if (resourcesWithWildcard.has(plural))
      errors.invalid(at, resource, `if '${plural}/*' is present, must not specify ${resource}`);
    if (subresourcesWithWildcard.has(subresource))
      errors.invalid(at, resource, `if '*/${subresource}' is present, must not specify ${resource}`);
    if (subresource === '*') resourcesWithWildcard.add(plural);
    if (plural === '*') subresourcesWithWildcard.add(subresource);
  }
  if (resources.length > 1 && resources.includes('*/*'))
    errors.invalid(field, resources, "if '*/*' is present, must not specify other resources");
  const plain = resources.filter((resource) => resource !== '' && !resource.includes('/'));
  if (resources.includes('*') && plain.at(-1) !== '*') {
    const why = "if '*' is present, must not specify other resources without subresources";
    errors.invalid(field, resources, why);
  }
}

export const validateClientConfig: Check<NonNullable<Webhook['clientConfig']>> = (
  { url, service },
  at,
  errors,
) => {
  if ((url === undefined) === (service === undefined))
    return errors.required(at, 'exactly one of url or service is required');
  if (url !== undefined) return validateUrl(`${at}.url`, url, errors);
  const { name, namespace, path = '', port = 443 } = service ?? {};
  if (!name) errors.required(`${at}.service.name`);
  if (!namespace) errors.required(`${at}.service.namespace`);
  if (port < 1 || port > 65_535)
    errors.invalid(`${at}.service.port`, port, 'port is not valid: must be between 1 and 65535, inclusive');
  validatePath(path, `${at}.service.path`, errors);
};

function validateUrl(field: string, url: string, errors: ErrorList): void {
  const form = '; desired format: https://host[/path]';
  const [, scheme = '', authority = '', query, fragment] =
    /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/i.exec(url) ?? [];
  const [host = '', user] = authority.split('@').reverse();
  if (scheme !== 'https') errors.invalid(field, scheme, `'https' is the only allowed URL scheme${form}`);
  if (host === '') errors.invalid(field, host, `host must be specified${form}`);
  if (user !== undefined) errors.invalid(field, user, 'user information is not permitted in the URL');
  if (fragment) errors.invalid(field, fragment, 'fragments are not permitted in the URL');
  if (query) errors.invalid(field, query, 'query parameters are not permitted in the URL');
}

const validatePath: Check<string> = (path, field, errors) => {
  const refuse = (why: string): void => errors.invalid(field, path, why);
  if (path === '' || path === '/') return;
  if (path === '//') return refuse('segment[0] may not be empty');
  if (!path.startsWith('/')) refuse("must start with a '/'");
  for (const [index, step] of path.slice(1).replace(/\/$/, '').split('/').entries()) {
    if (step === '') refuse(`segment[${index}] may not be empty`);
    else for (const sentence of dnsSubdomainErrors(step)) refuse(`segment[${index}]: ${sentence}`);
  }
};

export const validateReviewVersions: Check<readonly string[]> = (versions, field, errors) => {
  if (versions.length === 0) return errors.required(field, `must specify one of ${VERSIONS.join(', ')}`);
  const seen = new Set<string>();
  eachItem(versions, field, (version, at) => {
    if (seen.has(version)) errors.invalid(at, version, 'duplicate version');
    else errors.allInvalid(at, version, label1035Errors(version));
    seen.add(version);
  });
  if (!versions.some((version) => VERSIONS.includes(version)))
    errors.invalid(field, versions, `must include at least one of ${VERSIONS.join(', ')}`);
};
