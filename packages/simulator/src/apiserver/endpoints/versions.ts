/** Checks the resourceVersion of a write. This file loads when one doesn't match the stored object. */
import type { ObjectMeta } from '../../api/object.ts';
import { conflict, invalid, StatusError } from '../../api/status.ts';
import type { Resource, UpdateStrategy } from '../resource.ts';
import { OPTIMISTIC_LOCK_MESSAGE } from '../storage/storage.ts';

/**
 * Enforces optimistic concurrency: throws a 409 if an update's resourceVersion isn't the stored one. A
 * missing resourceVersion is filled in, if the resource allows unconditional updates.
 */
export function checkVersion(
  resource: Resource,
  strategy: UpdateStrategy,
  metadata: ObjectMeta,
  old: ObjectMeta,
): void {
  const { resourceVersion, name = '' } = metadata;
  if (resourceVersion === undefined || resourceVersion === '' || resourceVersion === '0') {
    if (strategy.allowUnconditionalUpdate !== false) {
      metadata.resourceVersion = old.resourceVersion as string;
      return;
    }
    const message = 'Invalid value: 0: must be specified for an update';
    const cause = { reason: 'FieldValueInvalid', message, field: 'metadata.resourceVersion' };
    throw invalid({ group: resource.group, kind: resource.resource }, name, [cause]);
  }
  if (!/^\d+$/.test(resourceVersion))
    throw new StatusError(
      500,
      '',
      `strconv.ParseUint: parsing ${JSON.stringify(resourceVersion)}: invalid syntax`,
    );
  if (resourceVersion !== old.resourceVersion) throw conflict(resource, name, OPTIMISTIC_LOCK_MESSAGE);
}

export const versionOnCreateError = (): StatusError =>
  new StatusError(500, '', 'resourceVersion should not be set on objects to be created');
