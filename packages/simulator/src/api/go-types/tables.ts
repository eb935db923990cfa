/**
 * Lists the API's Go types and their fields. Each Go package, such as `core` or `apps`, has one table.
 * Only a few tables load up front. To load the rest (`otherPackages`), import other-tables.ts.
 */
import { authenticationV1 } from './generated/authentication-v1.ts';
import { clientcmdV1 } from './generated/clientcmd-v1.ts';
import { coordinationV1 } from './generated/coordination-v1.ts';
import { coreV1 } from './generated/core-v1.ts';
import { eventsV1 } from './generated/events-v1.ts';
import { metaV1 } from './generated/meta-v1.ts';
import { policyV1 } from './generated/policy-v1.ts';

const otherPackages = [
  'admissionregistration',
  'apiextensions',
  'apiregistration',
  'apps',
  'authorization',
  'autoscaling',
  'autoscalingv2',
  'batch',
  'certificates',
  'discovery',
  'flowcontrol',
  'networking',
  'node',
  'rbac',
  'resource',
  'scheduling',
  'storage',
] as const;

const tables = new Map(
  Object.entries({
    authentication: authenticationV1,
    clientcmd: clientcmdV1,
    coordination: coordinationV1,
    core: coreV1,
    events: eventsV1,
    meta: metaV1,
    policy: policyV1,
  }),
);

export function addTables(others: Readonly<Record<(typeof otherPackages)[number], string>>): void {
  for (const [name, table] of Object.entries(others)) tables.set(name, table);
}

export const isPackage = (name: string): boolean =>
  tables.has(name) || otherPackages.some((other) => other === name);

/** Returns the table of types for a Go package, such as `core`. Throws if the table isn't loaded yet. */
export function tableOf(name: string): string {
  const table = tables.get(name);
  if (table === undefined && isPackage(name))
    throw new Error(`the Go types of ${name} are used before other-tables.ts is loaded`);
  return table ?? '';
}
