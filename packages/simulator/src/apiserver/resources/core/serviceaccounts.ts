import type { ServiceAccount } from '../../../api/generated/core-v1.ts';
import { completeTokenRequest, defaultTokenRequest, issueToken } from '../../auth/token-request.ts';
import type { Resource } from '../../resource.ts';

/** ServiceAccounts give Pods an identity in the API. Source: pkg/registry/core/serviceaccount. */
export const serviceAccounts: Resource<ServiceAccount> = {
  group: '',
  version: 'v1',
  resource: 'serviceaccounts',
  kind: 'ServiceAccount',
  singular: 'serviceaccount',
  shortNames: ['sa'],
  namespaced: true,
  returnsDeleted: true,
  canonicalize: (draft) => {
    if (draft.secrets) draft.secrets = draft.secrets.map(({ name }) => (name ? { name } : {}));
  },
  loadValidation: () => import('../../validation/service-account.ts'),
  loadTable: async () => (await import('../small-tables.ts')).serviceAccountTable,
  subresources: {
    token: {
      kind: { group: 'authentication.k8s.io', version: 'v1', kind: 'TokenRequest' },
      defaults: defaultTokenRequest,
      prepareForCreate: completeTokenRequest,
      create: (context, body) => issueToken(context, body, serviceAccounts as Resource),
    },
  },
};
