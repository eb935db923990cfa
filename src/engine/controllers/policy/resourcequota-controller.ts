/**
 * Counts what a namespace uses of its quotas. When something is created, admission adds it up; this controller sees to the
 * rest: new quotas, changed limits, and what's deleted or has ended. Until a quota has been counted, it limits nothing.
 * Source: pkg/controller/resourcequota and k8s.io/apiserver/pkg/quota/v1, 1.36.4.
 */

import type { ResourceQuota } from '../../api/generated/core-v1.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { addTo, type ResourceList } from '../../api/pod-totals.ts';
import { compareQuantities } from '../../api/quantities.ts';
import { evaluatorOf, type QuotaEvaluator } from '../../plugin-api/admission/quota-evaluators.ts';
import { seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { repeat } from '../repeat.ts';
import { collectionPath, deletableResources } from '../served-resources.ts';

/** How often everything is counted again (`--resource-quota-sync-period`). */
const RESYNC_SPAN = seconds(300);

interface Counted {
  readonly evaluator: QuotaEvaluator;
  readonly objects: ReadonlyMap<string, KubeObject>;
}

export function startController(context: ControllerContext): void {
  const { sim, client, watch, queue } = context;
  const work = queue({ workers: 5, sync });
  /** By the path of the collection. Only what quotas limit is watched. */
  const counted = new Map<string, Counted>();
  const quotas = watch<ResourceQuota>('/api/v1/resourcequotas', {
    added: work.enqueue,
    updated(before, after) {
      if (!deepEqual(before.spec?.hard, after.spec?.hard)) work.enqueue(after);
    },
  });
  repeat(sim, 'resourcequota-controller resync', RESYNC_SPAN, () =>
    [...quotas.values()].forEach(work.enqueue),
  );

  async function sync(key: string): Promise<void> {
    const quota = quotas.get(key);
    if (!quota) return;
    const hard = sorted(quota.spec?.hard ?? {});
    const names = Object.keys(hard);
    await watchCounted(names);
    const used = { ...quota.status?.used, ...usageOf(quota, names) };
    const status = {
      hard,
      used: sorted(Object.fromEntries(names.flatMap((name) => (used[name] ? [[name, used[name]]] : [])))),
    };
    if (isSame(status.hard, quota.status?.hard) && isSame(status.used, quota.status?.used)) return;
    await updateStatus(client, quota, status);
  }

  async function watchCounted(names: readonly string[]): Promise<void> {
    const isKnown = (name: string): boolean =>
      [...counted.values()].some(({ evaluator }) => evaluator.measures(name));
    if (names.every(isKnown)) return;
    for (const resource of await deletableResources(client)) {
      const evaluator = evaluatorOf({ group: resource.group, resource: resource.name });
      const path = collectionPath(resource);
      if (counted.has(path) || !resource.namespaced || !evaluator || !names.some(evaluator.measures))
        continue;
      const objects = watch(path, {
        updated(before, after) {
          if (!deepEqual(evaluator.usage(before, sim.now), evaluator.usage(after, sim.now)))
            enqueueCounting(after, evaluator);
        },
        deleted: (object) => enqueueCounting(object, evaluator),
      });
      counted.set(path, { evaluator, objects });
    }
    await context.synced();
  }

  function enqueueCounting({ metadata }: KubeObject, evaluator: QuotaEvaluator): void {
    for (const quota of quotas.values()) {
      const isLimited = Object.keys(quota.spec?.hard ?? {}).some(evaluator.measures);
      if (isLimited && quota.metadata.namespace === metadata.namespace) work.enqueue(quota);
    }
  }

  function usageOf({ metadata, spec = {} }: ResourceQuota, names: readonly string[]): ResourceList {
    const scopes = [
      ...(spec.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' })),
      ...(spec.scopeSelector?.matchExpressions ?? []),
    ];
    const used: ResourceList = {};
    for (const { evaluator, objects } of counted.values()) {
      for (const name of names.filter(evaluator.measures)) used[name] = '0';
      for (const object of objects.values()) {
        if (object.metadata.namespace !== metadata.namespace) continue;
        if (scopes.every((scope) => evaluator.inScope(scope, object)))
          addTo(used, evaluator.usage(object, sim.now));
      }
    }
    return used;
  }
}

const sorted = (list: Readonly<ResourceList>): ResourceList =>
  Object.fromEntries(Object.entries(list).sort(([a], [b]) => (a < b ? -1 : 1)));

/** Whether both lists have the same amounts, however they're written. */
function isSame(a: Readonly<ResourceList>, b: Readonly<ResourceList> | undefined): boolean {
  const names = Object.keys(a);
  return (
    b !== undefined &&
    names.length === Object.keys(b).length &&
    names.every((name) => b[name] !== undefined && compareQuantities(a[name] ?? '0', b[name]) === 0)
  );
}
