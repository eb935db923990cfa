/** Webhook configurations, admission policies and their bindings. Source: pkg/registry/admissionregistration, 1.36.4. */
import { deepEqual, type KubeObject } from '../../../api/object.ts';
import type { MatchResources, PolicyBinding, PolicySpec } from '../../admission/policies/policy.ts';
import type { Resource, TablePrinter } from '../../resource.ts';
import { resourceNames } from '../served-names.ts';
import {
  clearStatusAndInitGeneration,
  initGeneration,
  keepMetadata,
  keepStatus,
  statusSubresource,
} from '../spec-and-status.ts';

const registration = <T extends KubeObject>(kind: string): Resource<T> => ({
  ...resourceNames('admissionregistration.k8s.io/v1', `${kind.toLowerCase()}s`.replace('ys', 'ies')),
  allowUnconditionalUpdate: false,
  prepareForCreate: initGeneration,
  prepareForUpdate(draft, old) {
    if ('status' in old) keepStatus(draft, old);
    if (!deepEqual({ ...draft, metadata: 0 }, { ...old, metadata: 0 }))
      draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  loadTable: async () => (await import('./admission-tables.ts')).tableOf(kind) as TablePrinter<T>,
});

/** Fills in the defaults for matching requests. Source: pkg/apis/admissionregistration/v1/defaults.go. */
function defaultMatch(match: {
  matchPolicy?: string;
  namespaceSelector?: object;
  objectSelector?: object;
}): void {
  match.matchPolicy ??= 'Equivalent';
  match.namespaceSelector ??= {};
  match.objectSelector ??= {};
}

function defaultScope(rules: readonly { scope?: string }[] = []): void {
  for (const rule of rules) rule.scope ??= '*';
}

interface WebhookConfiguration extends KubeObject {
  webhooks?: {
    clientConfig?: { service?: { port?: number } };
    rules?: { scope?: string }[];
    failurePolicy?: string;
    matchPolicy?: string;
    namespaceSelector?: object;
    objectSelector?: object;
    timeoutSeconds?: number;
    reinvocationPolicy?: string;
    matchConditions?: unknown[];
  }[];
}

const webhookConfiguration = (kind: string): Resource<WebhookConfiguration> => ({
  ...registration<WebhookConfiguration>(kind),
  defaults({ webhooks = [] }) {
    for (const webhook of webhooks) {
      webhook.failurePolicy ??= 'Fail';
      defaultMatch(webhook);
      webhook.timeoutSeconds ??= 10;
      if (kind.startsWith('Mutating')) webhook.reinvocationPolicy ??= 'Never';
      defaultScope(webhook.rules);
      if (webhook.clientConfig?.service) webhook.clientConfig.service.port ??= 443;
    }
  },
  loadValidation: ({ webhooks = [] }) =>
    webhooks.some(({ matchConditions = [] }) => matchConditions.length > 0)
      ? import('../../validation/extensions/webhook-conditions.ts')
      : import('../../validation/extensions/webhook-configuration.ts'),
});

type Draft<T> = { -readonly [K in keyof T]: T[K] };
interface Policy extends KubeObject {
  spec?: Draft<PolicySpec>;
  status?: object;
}
type Binding = KubeObject & { readonly spec?: PolicyBinding['spec'] };

function defaultResources(resources: MatchResources | undefined): void {
  if (!resources) return;
  defaultMatch(resources as Draft<MatchResources>);
  defaultScope(resources.resourceRules);
  defaultScope(resources.excludeResourceRules);
}

const loadValidation = () => import('../../validation/extensions/admission-policies.ts');

const policy = (kind: string): Resource<Policy> => ({
  ...registration<Policy>(kind),
  defaults({ spec }) {
    if (!spec) return;
    spec.failurePolicy ??= 'Fail';
    defaultResources(spec.matchConstraints);
  },
  loadValidation,
});

const binding = (kind: string): Resource<Binding> => ({
  ...registration<Binding>(kind),
  defaults: ({ spec }) => defaultResources(spec?.matchResources),
  loadValidation,
});

const validatingAdmissionPolicies: Resource<Policy> = {
  ...policy('ValidatingAdmissionPolicy'),
  prepareForCreate: clearStatusAndInitGeneration,
  subresources: statusSubresource<Policy>({ prepareForUpdate: keepMetadata }),
};

export const kinds = [
  webhookConfiguration('MutatingWebhookConfiguration'),
  webhookConfiguration('ValidatingWebhookConfiguration'),
  policy('MutatingAdmissionPolicy'),
  binding('MutatingAdmissionPolicyBinding'),
  validatingAdmissionPolicies,
  binding('ValidatingAdmissionPolicyBinding'),
] as readonly Resource[];
