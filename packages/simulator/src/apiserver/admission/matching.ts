/**
 * Matches a request against the rules and selectors of a webhook or a policy.
 * Source: k8s.io/apiserver/pkg/admission/plugin/webhook/predicates, 1.36.4.
 */

import type { LabelSelector, Namespace } from '../../api/generated/core-v1.ts';
import { labelSelector } from '../../api/selectors.ts';
import type { AdmissionAttributes, AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { requestedScales } from '../endpoints/scale-of.ts';
import type { HookRule } from './hooks.ts';

export interface Selectors {
  readonly objectSelector?: LabelSelector | undefined;
  readonly namespaceSelector?: LabelSelector | undefined;
}

/** Whether the labels of the object and of its namespace match the selectors. */
export function isSelected(
  { objectSelector, namespaceSelector }: Selectors,
  attributes: AdmissionAttributes,
  { server }: AdmissionContext,
): boolean {
  if (objectSelector) {
    const selector = labelSelector(objectSelector);
    const { object, oldObject, subresource } = attributes;
    const matches = (each: typeof object): boolean => {
      if (!each?.metadata) return false;
      // A Scale doesn't have its workload's labels. It only has labels if the request sent some.
      const shown = subresource === 'scale' ? requestedScales.get(each) : each;
      return selector.matches(shown?.metadata.labels);
    };
    if (!selector.empty && ![object, oldObject].some(matches)) return false;
  }
  if (!namespaceSelector) return true;
  const isNamespace = attributes.resource.resource === 'namespaces';
  if (attributes.namespace === '' && !isNamespace) return true;
  const namespace = isNamespace
    ? (attributes.object ?? attributes.oldObject)
    : server.lookup<Namespace>('', 'namespaces', '', attributes.namespace);
  return labelSelector(namespaceSelector).matches(namespace?.metadata.labels ?? {});
}

export function ruleMatches(
  rule: HookRule,
  { operation, resource, subresource, namespace }: AdmissionAttributes,
): boolean {
  const among = (wanted: readonly string[] | undefined, value: string): boolean =>
    wanted === undefined || wanted.includes('*') || wanted.includes(value);
  const scope = rule.scope ?? '*';
  const isNamespaced = namespace !== '' && resource.resource !== 'namespaces';
  return (
    among(rule.operations, operation) &&
    among(rule.apiGroups, resource.group) &&
    among(rule.apiVersions, resource.version) &&
    (scope === '*' || (scope === 'Namespaced') === isNamespaced) &&
    rule.resources.some((wanted) => {
      const [plural, part = ''] = wanted.split('/');
      return (plural === '*' || plural === resource.resource) && (part === '*' || part === subresource);
    })
  );
}

export const isFromPerson = ({ user }: AdmissionAttributes, context: AdmissionContext): boolean =>
  !user.name.startsWith('system:') || 'impersonator' in context;

/**
 * Emits a trace event that says why a webhook or policy skipped a request. Ignores the requests of system
 * components.
 */
export function traceSkip(
  name: string,
  { namespaceSelector, objectSelector }: Selectors,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  whose = 'Its',
): void {
  const { operation, resource, subresource, namespace } = attributes;
  if (!isFromPerson(attributes, context)) return;
  let reason = `rules don't cover this ${operation} of ${resource.resource}${subresource && `/${subresource}`}`;
  if (!isSelected({ objectSelector }, attributes, context))
    reason =
      subresource === 'scale'
        ? "objectSelector doesn't match, because a Scale doesn't have its workload's labels"
        : "objectSelector doesn't match this object's labels";
  if (!isSelected({ namespaceSelector }, attributes, context))
    reason = `namespaceSelector leaves out ${namespace || attributes.name}`;
  context.emit('admission.skipped', { name, reason: `${whose} ${reason}.` });
}
