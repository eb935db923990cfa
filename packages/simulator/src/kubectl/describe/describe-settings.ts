/**
 * `kubectl describe` for ConfigMaps, Secrets, ServiceAccounts and PriorityClasses.
 * Source: k8s.io/kubectl/pkg/describe/describe.go.
 */
import { fromBase64, fromUtf8 } from '../../api/encoding/base64-text.ts';
import type { ConfigMap, Secret, ServiceAccount } from '../../api/generated/core-v1.ts';
import { labelsText } from '../../api/selector-text.ts';
import { sortedEntries } from '../../api/sorted-keys.ts';
import type { PriorityClass } from '../../api/types/scheduling-v1.ts';
import type { ObjectDescription } from './describer.ts';

export function describeConfigMap(description: ObjectDescription): void {
  const { text } = description;
  const { data, binaryData } = description.object as ConfigMap;
  description.writeHeader();
  text.line(0, '\nData\n====');
  for (const [key, value] of sortedEntries(data)) text.line(0, `${key}:\n----\n${value}\n`);
  text.line(0, '\nBinaryData\n====');
  for (const [key, value] of sortedEntries(binaryData))
    text.line(0, `${key}: ${fromBase64(value).length} bytes`);
  text.line(0, '');
}

/**
 * Describes a Secret. Shows only the size of each value, except that a service account's token is shown in
 * full.
 */
export function describeSecret(description: ObjectDescription): void {
  const { text } = description;
  const { data, type = '' } = description.object as Secret;
  description.writeHeader();
  text.line(0, `\nType:\t${type}`);
  text.line(0, '\nData\n====');
  for (const [key, value] of sortedEntries(data)) {
    const bytes = fromBase64(value);
    const isToken = key === 'token' && type === 'kubernetes.io/service-account-token';
    text.line(0, `${key}:\t${isToken ? fromUtf8(bytes) : `${bytes.length} bytes`}`);
  }
}

export function describeServiceAccount(description: ObjectDescription): void {
  const { imagePullSecrets = [] } = description.object as ServiceAccount;
  const title = 'Image pull secrets:';
  description.writeHeader();
  if (imagePullSecrets.length === 0) description.text.line(0, `${title}\t<none>`);
  imagePullSecrets.forEach(({ name }, index) => {
    description.text.line(0, `${index === 0 ? title : ' '.repeat(title.length)}\t${name}`);
  });
}

export function describePriorityClass(description: ObjectDescription): void {
  const {
    metadata,
    value,
    globalDefault,
    preemptionPolicy,
    description: classDescription,
  } = description.object as PriorityClass;
  description.line('Name', metadata.name);
  description.line('Value', value);
  description.line('GlobalDefault', globalDefault ?? false);
  description.line('PreemptionPolicy', preemptionPolicy ?? '');
  description.line('Description', classDescription ?? '');
  description.line('Annotations', labelsText(metadata.annotations));
}
