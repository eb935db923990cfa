import type { DeepReadonly } from '../../../api/object.ts';
import type { ControllerRevision } from '../../../api/types/daemonsets-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/** Defines the ControllerRevision resource. Source: pkg/registry/apps/controllerrevision. */
export const controllerRevisions: Resource<ControllerRevision> = {
  ...resourceNames('apps/v1', 'controllerrevisions'),
  loadValidation: () => import('../../validation/workloads/controller-revision.ts'),
  ...table<ControllerRevision>(
    nameColumn,
    column('Controller', formatController),
    column('Revision', ({ revision }) => revision),
    ageColumn,
  ),
};

function formatController({ metadata }: DeepReadonly<ControllerRevision>): string {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const [, group] = /^(.*)\//.exec(owner?.apiVersion ?? '') ?? [];
  return owner ? `${owner.kind.toLowerCase()}${group ? `.${group}` : ''}/${owner.name}` : '<none>';
}
