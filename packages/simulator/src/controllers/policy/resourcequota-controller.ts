/**
 * Keeps the usage in each ResourceQuota's status up to date. Admission adds the usage of new objects. This
 * controller handles the rest: new quotas, changed limits, and objects that are deleted or have ended. A
 * quota limits nothing until its status has been filled in.
 * Source: pkg/controller/resourcequota and k8s.io/apiserver/pkg/quota/v1, 1.36.4.
 */

import type { ResourceQuota } from '../../api/generated/core-v1.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { addTo, type ResourceList } from '../../api/pod-totals.ts';
import { compareQuantities } from '../../api/quantities.ts';
import { sortedRecord } from '../../api/sorted-keys.ts';
import { evaluatorOf, type QuotaEvaluator } from '../../plugin-api/admission/quota-evaluators.ts';
import { seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { repeat } from '../repeat.ts';
import { collectionPath, discoverDeletableResources } from '../served-resources.ts';

/** How often everything is counted again (`--resource-quota-sync-period`). */
const RESYNC_PERIOD = seconds(300);

interface CountedResource {
  readonly evaluator: QuotaEvaluator;
  readonly objects: ReadonlyMap<string, KubeObject>;
}

export function startController(context: ControllerContext): void {
  const { sim, client, watch, queue } = context;
  const work = queue({ workers: 5, sync });
  /** The watched resources, by collection path. A resource is only watched once a quota limits it. */
  const counted = new Map<string, CountedResource>();
  const quotas = watch<ResourceQuota>('/api/v1/resourcequotas', {
    added: work.enqueue,
    updated(before, after) {
      if (!deepEqual(before.spec?.hard, after.spec?.hard)) work.enqueue(after);
    },
  });
  repeat(sim, 'resourcequota-controller resync', RESYNC_PERIOD, () =>
    [...quotas.values()].forEach(work.enqueue),
  );

  async function sync(key: string): Promise<void> {
    const quota = quotas.get(key);
    if (!quota) return;
    const hard = sortedRecord(quota.spec?.hard ?? {});
    const names = Object.keys(hard);
    await watchCounted(names);
    const used = { ...quota.status?.used, ...usageOf(quota, names) };
    const status = {
      hard,
      used: sortedRecord(
        Object.fromEntries(names.flatMap((name) => (used[name] ? [[name, used[name]]] : []))),
      ),
    };
    if (
      hasSameQuantities(status.hard, quota.status?.hard) &&
      hasSameQuantities(status.used, quota.status?.used)
    )
      return;
    await updateStatus(client, quota, status);
  }

  async function watchCounted(names: readonly string[]): Promise<void> {
    const isKnown = (name: string): boolean =>
      [...counted.values()].some(({ evaluator }) => evaluator.measures(name));
    if (names.every(isKnown)) return;
    for (const resource of await discoverDeletableResources(client)) {
      const evaluator = evaluatorOf({ group: resource.group, resource: resource.name });
      const path = collectionPath(resource);
      if (counted.has(path) || !resource.namespaced || !evaluator || !names.some(evaluator.measures))
        continue;
      const objects = watch(path, {
        updated(before, after) {
          if (!deepEqual(evaluator.usage(before, sim.now), evaluator.usage(after, sim.now)))
            enqueueAffectedQuotas(after, evaluator);
        },
        deleted: (object) => enqueueAffectedQuotas(object, evaluator),
      });
      counted.set(path, { evaluator, objects });
    }
    await context.synced();
  }

  function enqueueAffectedQuotas({ metadata }: KubeObject, evaluator: QuotaEvaluator): void {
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

/** Whether both lists have equal quantities in any notation, such as `1` and `1000m`. */
function hasSameQuantities(a: Readonly<ResourceList>, b: Readonly<ResourceList> | undefined): boolean {
  const names = Object.keys(a);
  return (
    b !== undefined &&
    names.length === Object.keys(b).length &&
    names.every((name) => b[name] !== undefined && compareQuantities(a[name] ?? '0', b[name]) === 0)
  );
}
