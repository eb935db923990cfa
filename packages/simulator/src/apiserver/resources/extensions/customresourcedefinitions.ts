import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1.ts';
import { CLEANUP_FINALIZER, withCondition } from '../../custom-resources/conditions.ts';
import type { Resource } from '../../resource.ts';
import { resourceNames } from '../served-names.ts';
import { keepMetadata, keepStatusAndUpdateGeneration, statusSubresource } from '../spec-and-status.ts';

/**
 * The CustomResourceDefinition resource. Source:
 * k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition,
 * pkg/apis/apiextensions/v1/defaults.go.
 */
export const customResourceDefinitions: Resource<CustomResourceDefinition> = {
  ...resourceNames('apiextensions.k8s.io/v1', 'customresourcedefinitions'),
  storagePrefix: 'apiextensions.k8s.io/customresourcedefinitions',
  allowUnconditionalUpdate: false,
  defaults: ({ spec }) => {
    if (!spec) return;
    spec.names ??= { plural: '', kind: '' };
    spec.names.singular ||= spec.names.kind.toLowerCase();
    if (spec.names.kind) spec.names.listKind ||= `${spec.names.kind}List`;
    spec.conversion ??= { strategy: 'None' };
    const { service } = spec.conversion.webhook?.clientConfig ?? {};
    if (service) service.port ??= 443;
  },
  prepareForCreate: (draft) => {
    draft.metadata.generation = 1;
    draft.status = { conditions: null, acceptedNames: { plural: '', kind: '' }, storedVersions: [] };
    rememberVersion(draft);
  },
  prepareForUpdate: (draft, old) => {
    keepStatusAndUpdateGeneration(draft, old);
    rememberVersion(draft);
  },
  loadValidation: () => import('../../validation/extensions/custom-resource-definition.ts'),
  /**
   * Blocks immediate removal, so that `markDeleted` can add a finalizer. A controller then deletes the custom
   * resources, and removes the finalizer.
   */
  isHeld: ({ metadata }) => !metadata.deletionTimestamp,
  markDeleted: (draft) => {
    draft.metadata.finalizers = [...new Set([...(draft.metadata.finalizers ?? []), CLEANUP_FINALIZER])];
    draft.status = withCondition(draft, draft.metadata.deletionTimestamp as string, {
      type: 'Terminating',
      status: 'True',
      reason: 'InstanceDeletionPending',
      message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
    });
  },
  subresources: statusSubresource({
    prepareForUpdate: keepMetadata,
    loadValidation: async () =>
      (await import('../../validation/extensions/custom-resource-definition.ts')).status,
  }),
};

/** Adds the current storage version to status.storedVersions. */
function rememberVersion({ spec, status }: CustomResourceDefinition): void {
  const name = spec?.versions?.find(({ storage }) => storage)?.name;
  if (status && name !== undefined && !status.storedVersions.includes(name))
    status.storedVersions = [...status.storedVersions, name];
}
