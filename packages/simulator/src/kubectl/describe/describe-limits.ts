/**
 * `kubectl describe` for Namespaces, LimitRanges, ResourceQuotas and PodDisruptionBudgets.
 * Source: k8s.io/kubectl/pkg/describe/describe.go.
 */
import { canonicalQuantity } from '../../api/canonical-quantities.ts';
import type { LimitRange, LimitRangeItem, Namespace, ResourceQuota } from '../../api/generated/core-v1.ts';
import { binaryMultiples, quantityValue } from '../../api/quantities.ts';
import { selectorText } from '../../api/selector-text.ts';
import { sortByKey, sortedEntries } from '../../api/sorted-keys.ts';
import type { PodDisruptionBudget } from '../../api/types/policy-v1.ts';
import type { StringMap } from '../cmd/records.ts';
import { writeConditionTable } from './describe-object.ts';
import type { ObjectDescription } from './describer.ts';

export async function describeNamespace(description: ObjectDescription): Promise<void> {
  const { text } = description;
  const { metadata, status } = description.object as Namespace;
  const path = `/api/v1/namespaces/${metadata.name}`;
  const quotas = await description.list<ResourceQuota>(`${path}/resourcequotas`, {});
  const limits = await description.list<LimitRange>(`${path}/limitranges`, {});
  description.line('Name', metadata.name);
  description.writeLabelsAndAnnotations();
  description.line('Status', status?.phase ?? '');
  writeConditionTable(text, 'Conditions:', status?.conditions);
  text.line(0, '');
  text.line(0, quotas.length > 0 ? 'Resource Quotas' : 'No resource quota.');
  for (const quota of sortByKey(quotas, ({ metadata }) => metadata.name ?? '')) {
    text.line(1, `Name:\t${quota.metadata.name}`);
    writeScopes(description, quota, 1, '* ');
    text.line(1, 'Resource\tUsed\tHard\n  --------\t---\t---');
    for (const row of amountsOf(quota)) text.line(1, row.join('\t'));
  }
  text.line(0, '');
  if (limits.length === 0) text.line(0, 'No LimitRange resource.');
  else {
    text.line(0, `Resource Limits\n ${limitTitles.join('\t')}`);
    text.line(0, ` ${limitTitles.map((title) => '-'.repeat(title.length)).join('\t')}`);
  }
  for (const { spec } of limits)
    for (const row of (spec?.limits ?? []).flatMap(limitRows)) text.line(0, ` ${row.join('\t')}`);
}

const limitTitles = [
  'Type',
  'Resource',
  'Min',
  'Max',
  'Default Request',
  'Default Limit',
  'Max Limit/Request Ratio',
];

/** Returns a table row for each resource in a LimitRange item, with `-` for unset values. */
function limitRows(item: LimitRangeItem): string[][] {
  const columns = [item.min, item.max, item.defaultRequest, item.default, item.maxLimitRequestRatio];
  const resources = new Set(columns.flatMap((column) => Object.keys(column ?? {})));
  return [...resources]
    .sort()
    .map((resource) => [item.type, resource, ...columns.map((column) => column?.[resource] ?? '-')]);
}

export function describeLimitRange(description: ObjectDescription): void {
  const { spec } = description.object as LimitRange;
  description.writeName();
  description.text.table(0, limitTitles, (spec?.limits ?? []).flatMap(limitRows));
}

export function describeResourceQuota(description: ObjectDescription): void {
  const quota = description.object as ResourceQuota;
  description.writeName();
  writeScopes(description, quota, 0, ' * ');
  const rows = amountsOf(quota).map(([name, used = '', hard = '']) => [
    name,
    formatLikeLimit(hard, used),
    hard,
  ]);
  description.text.table(0, ['Resource', 'Used', 'Hard'], rows);
}

/** Formats the used amount in the same kind of unit as the hard limit: binary (`Mi`) or decimal (`M`). */
function formatLikeLimit(hard: string, used: string): string {
  if (hard.endsWith('i') === used.endsWith('i')) return used;
  const amount = quantityValue(used);
  if (!hard.endsWith('i') || amount < 1_024) return canonicalQuantity(String(amount));
  const [suffix = '', size = 1] =
    Object.entries(binaryMultiples).findLast(([, each]) => amount % each === 0) ?? [];
  return `${amount / size}${suffix}`;
}

const amountsOf = ({ status }: ResourceQuota): string[][] =>
  sortedEntries(status?.hard).map(([name, hard]) => [name, status?.used?.[name] ?? '0', hard]);

const scopes: StringMap = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

function writeScopes(
  { text }: ObjectDescription,
  { spec }: ResourceQuota,
  level: number,
  bullet: string,
): void {
  const names = [...(spec?.scopes ?? [])].sort();
  if (names.length > 0) text.line(level, `Scopes:\t${names.join(', ')}`);
  for (const name of names) if (scopes[name]) text.line(level, `${bullet}${scopes[name]}`);
}

export function describePodDisruptionBudget(description: ObjectDescription): void {
  const { text } = description;
  const { spec = {}, status = {} } = description.object as PodDisruptionBudget;
  description.writeName();
  if (spec.minAvailable !== undefined) description.line('Min available', spec.minAvailable);
  else if (spec.maxUnavailable !== undefined) description.line('Max unavailable', spec.maxUnavailable);
  description.line('Selector', spec.selector ? selectorText(spec.selector) || '<none>' : '<unset>');
  text.line(0, 'Status:');
  text.line(2, `Allowed disruptions:\t${status.disruptionsAllowed ?? 0}`);
  text.line(2, `Current:\t${status.currentHealthy ?? 0}`);
  text.line(2, `Desired:\t${status.desiredHealthy ?? 0}`);
  text.line(2, `Total:\t${status.expectedPods ?? 0}`);
}
