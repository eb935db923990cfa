/**
 * Validates projected volumes, which combine files from several sources.
 * Source: pkg/apis/core/validation/validation.go.
 */

import type { Volume } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { validateFilePath, validateFiles, validateItems, validateMode } from './volume-files.ts';

/** Validates a projected volume. Its file paths must be unique. Source: `validateProjectedVolumeSource`. */
export function validateProjected(
  { defaultMode, sources }: DeepReadonly<NonNullable<Volume['projected']>>,
  field: string,
  errors: ErrorList,
): void {
  validateMode(defaultMode, `${field}.defaultMode`, errors);
  const paths = new Set<string>();
  const addPath = (path: string, value = path): void => {
    if (paths.has(path)) errors.invalid(field, value, 'conflicting duplicate paths');
    paths.add(path);
  };
  sources?.forEach((source, i) => {
    const at = `${field}.sources[${i}]`;
    const { downwardAPI, serviceAccountToken: token } = source;
    for (const key of ['secret', 'configMap'] as const) {
      const reference = source[key];
      if (!reference) continue;
      if (!reference.name) errors.required(`${at}.${key}.name`);
      validateItems(reference.items, `${at}.${key}`, errors, (path) => addPath(path, reference.name ?? ''));
    }
    if (downwardAPI) validateFiles(downwardAPI.items, `${at}.downwardAPI`, errors, addPath);
    if (token) {
      const { path, expirationSeconds: seconds = 0 } = token;
      const refuse = (why: string): void =>
        errors.invalid(`${at}.serviceAccountToken.expirationSeconds`, seconds, why);
      if (seconds < 600) refuse('may not specify a duration less than 10 minutes');
      if (seconds > 4_294_967_296) refuse('may not specify a duration larger than 2^32 seconds');
      if (path) validateFilePath(path, `${field}.path`, errors);
      else errors.required(`${field}.path`);
    }
    if (Object.keys(source).length > 1)
      errors.forbidden(at, 'may not specify more than 1 volume type per source');
  });
}
