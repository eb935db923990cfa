/** Warns about a ServiceAccount's deprecated annotation. Source: pkg/registry/core/serviceaccount/strategy.go. */

import type { ServiceAccount } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { Warnings } from './checks.ts';

const MOUNTABLE_SECRETS = 'kubernetes.io/enforce-mountable-secrets';

const isEnforced = (account?: DeepReadonly<ServiceAccount>): boolean =>
  account?.metadata.annotations?.[MOUNTABLE_SECRETS] !== undefined;

export const warnings: Warnings<ServiceAccount> = (account, old) =>
  isEnforced(account) && !isEnforced(old)
    ? [
        `metadata.annotations[${MOUNTABLE_SECRETS}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
      ]
    : [];
