/** A container's environment variables in `kubectl describe`. Source: `describeContainerEnvVars`. */

import type { Container, EnvVar, Pod, ResourceFieldSelector } from '../../api/generated/core-v1.ts';
import { quantityMillis } from '../../api/quantities.ts';
import type { TabbedText } from './tabbed-text.ts';

/** Writes one environment variable. `pod` is undefined for a container in a Pod template. */
export function writeEnvVar(text: TabbedText, variable: EnvVar, container: Container, pod?: Pod): void {
  const { name, value = '', valueFrom } = variable;
  if (!valueFrom) return text.list(3, name, value.split('\n'));
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom;
  if (fieldRef) {
    const { apiVersion = 'v1', fieldPath } = fieldRef;
    text.line(3, `${name}:\t${fieldOf(pod, fieldPath)} (${apiVersion}:${fieldPath})`);
  } else if (resourceFieldRef) {
    const { resource } = resourceFieldRef;
    const amount = resolveResourceField(container, resourceFieldRef);
    const isUnlimited = amount === 0 && ['limits.cpu', 'limits.memory'].includes(resource);
    text.line(3, `${name}:\t${isUnlimited ? 'node allocatable' : amount} (${resource})`);
  } else if (secretKeyRef) {
    const { key, name: secret, optional = false } = secretKeyRef;
    text.line(3, `${name}:\t<set to the key '${key}' in secret '${secret}'>\tOptional: ${optional}`);
  } else if (configMapKeyRef) {
    const { key, name: map, optional = false } = configMapKeyRef;
    text.line(3, `${name}:\t<set to the key '${key}' of config map '${map}'>\tOptional: ${optional}`);
  }
}

/**
 * Resolves a `fieldRef`. kubectl only resolves the name and namespace, and shows other fields as empty.
 * Source: `DefaultMetaV1FieldSelectorConversion`.
 */
const fieldOf = (pod: Pod | undefined, path: string): string =>
  ({ 'metadata.name': pod?.metadata.name, 'metadata.namespace': pod?.metadata.namespace })[path] ?? '';

/** Resolves a `resourceFieldRef`: the request or limit divided by `divisor`, rounded up. It's 0 if unset. */
export function resolveResourceField(
  container: Container,
  { resource, divisor = '1' }: ResourceFieldSelector,
): number {
  const [which, name = ''] = resource.split(/\.(.*)/);
  const amount = container.resources?.[which === 'limits' ? 'limits' : 'requests']?.[name] ?? '0';
  return Math.ceil(quantityMillis(amount) / (quantityMillis(divisor) || quantityMillis('1')));
}
