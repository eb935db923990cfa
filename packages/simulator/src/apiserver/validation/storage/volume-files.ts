/**
 * Validates the files in a volume.
 * Source: pkg/apis/core/validation/validation.go `validateKeyToPath`, `validateDownwardAPIVolumeFile`.
 */

import type { DownwardAPIVolumeFile, KeyToPath } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { localPathErrors } from '../../../api/validation/names.ts';
import type { Check } from '../checks.ts';
import { validateResourceSelector } from '../devices/resource-selectors.ts';
import { validateFieldSelector } from '../field-selectors.ts';

export function validateFiles(
  files: readonly DeepReadonly<DownwardAPIVolumeFile>[] | undefined,
  field: string,
  errors: ErrorList,
  onPath: (path: string) => void = () => {},
): void {
  for (const { path, fieldRef, resourceFieldRef, mode } of files ?? []) {
    if (!path) errors.required(`${field}.path`);
    else validateFilePath(path, `${field}.path`, errors);
    if (fieldRef) {
      validateFieldSelector(fieldRef, `${field}.fieldRef`, 'file', errors);
      const both = 'fieldRef and resourceFieldRef can not be specified simultaneously';
      if (resourceFieldRef) errors.invalid(field, 'resource', both);
    } else if (resourceFieldRef) {
      validateResourceSelector(resourceFieldRef, `${field}.resourceFieldRef`, 'file', errors);
    } else {
      errors.required(field, 'one of fieldRef and resourceFieldRef is required');
    }
    validateMode(mode, `${field}.mode`, errors);
    if (path) onPath(path);
  }
}

/** Checks that a file's path stays inside its volume. Source: `ValidateLocalNonReservedPath`. */
export const validateFilePath: Check<string> = (path, field, errors) => {
  errors.allInvalid(field, path, localPathErrors(path));
  if (/^\.\.(?!\/)/.test(path)) errors.invalid(field, path, "must not start with '..'");
};

export function validateItems(
  items: readonly DeepReadonly<KeyToPath>[] | undefined,
  field: string,
  errors: ErrorList,
  onPath: (path: string) => void = () => {},
): void {
  items?.forEach(({ key, path, mode }, i) => {
    const at = `${field}.items[${i}]`;
    if (!key) errors.required(`${at}.key`);
    if (!path) errors.required(`${at}.path`);
    else validateFilePath(path, `${at}.path`, errors);
    validateMode(mode, `${at}.mode`, errors);
    if (path) onPath(path);
  });
}

export const validateMode: Check<number | undefined> = (mode, field, errors) => {
  if (mode === undefined || (mode >= 0 && mode <= 0o777)) return;
  errors.invalid(field, mode, 'must be a number between 0 and 0777 (octal), both inclusive');
};
