/** The user for requests without credentials. Source: k8s.io/apiserver/pkg/authentication/request/anonymous. */
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';

export const anonymous: UserInfo = { name: 'system:anonymous', groups: ['system:unauthenticated'] };
