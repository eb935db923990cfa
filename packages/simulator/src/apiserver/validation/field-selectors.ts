/**
 * Validates references to a Pod's fields in environment variables and downward API files.
 * Source: pkg/apis/core/validation/validation.go `validateObjectFieldSelector`.
 */

import type { ObjectFieldSelector } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../api/validation/names.ts';

export type DownwardApiTarget = 'variable' | 'file';

const fieldsOf: Readonly<Record<DownwardApiTarget, readonly string[]>> = {
  variable: [
    'metadata.name',
    'metadata.namespace',
    'metadata.uid',
    'spec.nodeName',
    'spec.serviceAccountName',
    'status.hostIP',
    'status.hostIPs',
    'status.podIP',
    'status.podIPs',
  ],
  file: ['metadata.annotations', 'metadata.labels', 'metadata.name', 'metadata.namespace', 'metadata.uid'],
};
/**
 * The Pod fields that validation knows by name. A `fieldRef` can't use the last three.
 * They're listed because they get a different error than an unknown field does.
 * Source: `ConvertDownwardAPIFieldLabel`.
 */
const known = [
  ...fieldsOf.variable,
  ...fieldsOf.file,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];

export function validateFieldSelector(
  { apiVersion, fieldPath }: DeepReadonly<ObjectFieldSelector>,
  field: string,
  use: DownwardApiTarget,
  errors: ErrorList,
): void {
  if (!fieldPath) return errors.required(`${field}.fieldPath`);
  const reportConversionError = (why: string): void =>
    errors.invalid(`${field}.fieldPath`, fieldPath, `error converting fieldPath: ${why}`);
  if (apiVersion !== 'v1') return reportConversionError(`unsupported pod version: ${apiVersion}`);
  const [, base, subscript] = /^(.+?)\['(.*)'\]$/s.exec(fieldPath) ?? [];
  if (base !== undefined && subscript !== undefined) {
    const keyed = base === 'metadata.annotations' || base === 'metadata.labels';
    if (!keyed) return reportConversionError(`field label does not support subscript: ${fieldPath}`);
    const key = base === 'metadata.annotations' ? subscript.toLowerCase() : subscript;
    return errors.allInvalid(field, key, qualifiedNameErrors(key));
  }
  const path = fieldPath === 'spec.host' ? 'spec.nodeName' : fieldPath;
  if (!known.includes(path)) return reportConversionError(`field label not supported: ${path}`);
  if (!fieldsOf[use].includes(path)) errors.notSupported(`${field}.fieldPath`, path, fieldsOf[use]);
}
