/**
 * The `kubectl get` tables for webhook configurations, admission policies and their bindings.
 * Source: pkg/printers/internalversion/printers.go, 1.36.4.
 */

import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import { selectorGoString } from '../../../api/selector-text.ts';
import type { ParamRef, PolicyBinding, PolicySpec } from '../../admission/policies/policy.ts';
import type { TablePrinter } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';

type Policy = KubeObject & {
  spec?: PolicySpec & { validations?: readonly unknown[]; mutations?: readonly unknown[] };
};

const webhookTable = table<KubeObject & { webhooks?: unknown[] }>(
  nameColumn,
  column('Webhooks', ({ webhooks = [] }) => webhooks.length, 'integer'),
  ageColumn,
);

const policyTable = (heading: string, list: 'mutations' | 'validations') =>
  table<Policy>(
    nameColumn,
    column(heading, ({ spec }) => spec?.[list]?.length ?? 0, 'integer'),
    column('ParamKind', ({ spec: { paramKind } = {} }) =>
      paramKind ? `${paramKind.apiVersion}/${paramKind.kind}` : '<unset>',
    ),
    ageColumn,
  );

const bindingTable = table<KubeObject & { spec?: PolicyBinding['spec'] }>(
  nameColumn,
  column('PolicyName', ({ spec }) => spec?.policyName ?? ''),
  column('ParamRef', ({ spec }) => paramRefText(spec?.paramRef)),
  ageColumn,
);

export function tableOf(kind: string): TablePrinter {
  if (kind.endsWith('Binding')) return bindingTable;
  if (kind.endsWith('Configuration')) return webhookTable;
  if (kind.startsWith('Mutating')) return policyTable('Mutations', 'mutations');
  return policyTable('Validations', 'validations');
}

/**
 * Formats a policy binding's paramRef. A missing namespace is `*`, because the binding doesn't say whether
 * its parameter is namespaced.
 */
function paramRefText(ref: DeepReadonly<ParamRef> | undefined): string {
  if (ref?.name) return `${ref.namespace || '*'}/${ref.name}`;
  return ref?.selector ? selectorGoString(ref.selector) : '<unset>';
}
