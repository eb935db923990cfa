/** RBAC's roles and bindings. Source: pkg/registry/rbac, pkg/apis/rbac/v1/defaults.go. */

import type { DeepReadonly } from '../../../api/object.ts';
import type { Role, RoleBinding } from '../../../api/types/rbac-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

const RBAC_GROUP = 'rbac.authorization.k8s.io';

const role = (plural: string): Resource<Role> => ({
  ...resourceNames(`${RBAC_GROUP}/v1`, plural),
  confirm: async (context, object, old) => {
    const { confirmRole } = await context.server.sim.load(() => import('../../auth/escalation.ts'));
    confirmRole(context, object, old);
  },
  loadValidation: async () => {
    const { validateRole, validateClusterRole } = await import('../../validation/rbac.ts');
    const validate = plural === 'roles' ? validateRole : validateClusterRole;
    return { validate, validateUpdate: validate };
  },
});

const binding = (plural: string): Resource<RoleBinding> => ({
  ...resourceNames(`${RBAC_GROUP}/v1`, plural),
  defaults: (draft) => {
    if (!draft.roleRef?.apiGroup) draft.roleRef = { ...draft.roleRef, apiGroup: RBAC_GROUP };
    for (const subject of draft.subjects ?? [])
      if (subject.kind === 'User' || subject.kind === 'Group') subject.apiGroup ||= RBAC_GROUP;
  },
  confirm: async (context, object, old) => {
    const { confirmBinding } = await context.server.sim.load(() => import('../../auth/escalation.ts'));
    confirmBinding(context, object, old);
  },
  loadValidation: async () => {
    const { validateBinding, validateBindingUpdate } = await import('../../validation/rbac.ts');
    return { validate: validateBinding, validateUpdate: validateBindingUpdate };
  },
  ...table<RoleBinding>(
    nameColumn,
    column('Role', ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`),
    ageColumn,
    wideColumn('Users', (object) => subjectsText(object, 'User')),
    wideColumn('Groups', (object) => subjectsText(object, 'Group')),
    wideColumn('ServiceAccounts', (object) => subjectsText(object, 'ServiceAccount')),
  ),
});

const subjectsText = ({ subjects = [] }: DeepReadonly<RoleBinding>, kind: string): string =>
  subjects
    .filter((subject) => subject.kind === kind)
    .map(({ namespace = '', name }) => (kind === 'ServiceAccount' ? `${namespace}/${name}` : name))
    .join(', ');

export const kinds = [
  role('roles'),
  binding('rolebindings'),
  role('clusterroles'),
  binding('clusterrolebindings'),
] as readonly Resource[];
