/**
 * Evicts a Pod: deletes it, unless a PodDisruptionBudget forbids that.
 * Source: pkg/registry/core/pod/storage/eviction.go.
 */

import type { Pod } from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, type KubeObject } from '../../../api/object.ts';
import { labelSelector } from '../../../api/selectors.ts';
import { badRequest, invalid, StatusError, success, tooManyRequests } from '../../../api/status.ts';
import type { PodDisruptionBudget } from '../../../api/types/policy-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { rfc3339 } from '../../../sim/time.ts';
import type { DeleteOptions, RawDeleteOptions } from '../../decoding/options.ts';
import { checkPreconditions, remove } from '../../endpoints/delete.ts';
import { validateDeleteOptions } from '../../endpoints/delete-options.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import { podDisruptionBudgets } from '../policy/poddisruptionbudgets.ts';

type EvictionOptions = RawDeleteOptions & {
  readonly ignoreStoreReadErrorWithClusterBreakingPotential?: boolean;
};

interface Eviction extends KubeObject {
  deleteOptions?: EvictionOptions;
}

const CAUSE = 'DisruptionBudget';
const VIOLATES = "Cannot evict pod as it would violate the pod's disruption budget.";

export async function evict(context: RequestContext, body: KubeObject, pods: Resource): Promise<KubeObject> {
  const { server, info } = context;
  const { metadata, deleteOptions = {} } = body as Eviction;
  if (metadata.name !== info.name) throw badRequest('name in URL does not match name in Eviction object');
  const options = optionsOf(context, deleteOptions);
  const { dryRun } = options;
  const pod = (await server.storage.get(pods, info.namespace, info.name)) as unknown as DeepReadonly<Pod>;
  const { phase = '' } = pod.status;
  const ignoresBudget = ['Succeeded', 'Failed', 'Pending'].includes(phase) || pod.metadata.deletionTimestamp;
  if (!ignoresBudget) await consumeBudget(context, pod, dryRun);
  await addDisruptionCondition(context, pods, options);
  validateDeleteOptions(context.request, deleteOptions);
  const latest = await server.storage.get(pods, info.namespace, info.name);
  // Drop the resourceVersion precondition, because adding the DisruptionTarget condition changed it.
  const { resourceVersion: _, ...sameUid } = options.preconditions ?? {};
  await remove(context, pods, latest, dryRun ? options : { ...options, preconditions: sameUid });
  return success(201);
}

function optionsOf({ info, request }: RequestContext, options: EvictionOptions): DeleteOptions {
  if (options.ignoreStoreReadErrorWithClusterBreakingPotential) {
    const errors = new ErrorList();
    const field = 'deleteOptions.ignoreStoreReadErrorWithClusterBreakingPotential';
    errors.invalid(field, true, 'can not be set for pod eviction, try after removing the option');
    throw invalid({ group: 'policy', kind: 'Eviction' }, info.name, errors.causes);
  }
  const [inQuery, inBody] = [request.query?.dryRun, options.dryRun?.join(' ')];
  if (inQuery && inBody && inQuery !== inBody)
    throw new StatusError(
      500,
      '',
      `Non-matching dry-run options in request and content: [${inQuery}] and [${inBody}]`,
    );
  return { ...options, dryRun: Boolean(inQuery || inBody) };
}

/** Checks that the Pod's PodDisruptionBudget allows an eviction, and uses up one of its disruptions. */
async function consumeBudget(
  context: RequestContext,
  pod: DeepReadonly<Pod>,
  dryRun: boolean,
): Promise<void> {
  const { server, info } = context;
  const budgets = server
    .list<KubeObject & PodDisruptionBudget>('policy', 'poddisruptionbudgets')
    .filter(({ metadata }) => metadata.namespace === info.namespace)
    .filter(({ spec }) => labelSelector(spec?.selector).matches(pod.metadata.labels));
  if (budgets.length > 1) {
    const why =
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';
    throw new StatusError(500, '', why);
  }
  const [budget] = budgets;
  if (!budget) return;
  const { spec, status = {} } = budget;
  const { currentHealthy = 0, desiredHealthy = 0 } = status;
  const ready = pod.status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True');
  if (!ready && spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return;
  if (!ready && currentHealthy >= desiredHealthy && desiredHealthy > 0) return;
  await decrement(context, budget, dryRun);
}

async function decrement(
  { server, info, request, codec }: RequestContext,
  { metadata }: DeepReadonly<PodDisruptionBudget>,
  dryRun: boolean,
): Promise<void> {
  const { namespace = '', name = '' } = metadata;
  await server.storage.update(
    podDisruptionBudgets,
    namespace,
    name,
    (stored) => {
      const current = stored as unknown as PodDisruptionBudget;
      const { generation = 0 } = current.metadata;
      const { observedGeneration = 0, disruptionsAllowed = 0 } = current.status ?? {};
      if (observedGeneration < generation) {
        const still = `The disruption budget ${name} is still being processed by the server.`;
        throw tooManyRequests(VIOLATES, 10, [{ reason: CAUSE, message: still }]);
      }
      if (disruptionsAllowed === 0)
        throw tooManyRequests(VIOLATES, 0, [{ reason: CAUSE, message: describeBudgetViolation(current) }]);
      const draft = deepCopy<PodDisruptionBudget>(current);
      const status = (draft.status ??= {});
      status.disruptionsAllowed = disruptionsAllowed - 1;
      const allowed = status.conditions?.find(({ type }) => type === 'DisruptionAllowed');
      if (allowed && status.disruptionsAllowed === 0)
        Object.assign(allowed, {
          status: 'False',
          reason: 'InsufficientPods',
          lastTransitionTime: rfc3339(server.sim.now),
        });
      status.disruptedPods = { ...status.disruptedPods, [info.name]: rfc3339(server.sim.now) };
      return codec.finished(draft, podDisruptionBudgets);
    },
    { dryRun },
  );
}

function describeBudgetViolation({ metadata: { name }, status = {} }: PodDisruptionBudget): string {
  const { currentHealthy = 0, desiredHealthy = 0, conditions = [] } = status;
  const allowed = conditions.find(({ type, message, status: is }) => {
    return type === 'DisruptionAllowed' && is === 'False' && message;
  });
  const not = `The disruption budget ${name} does not allow evicting pods currently`;
  if (allowed?.reason === 'SyncFailed') return `${not} because it failed sync: ${allowed.message}`;
  if (currentHealthy <= desiredHealthy)
    return `The disruption budget ${name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
  return allowed ? `${not} (${allowed.reason}): ${allowed.message}` : not;
}

/** Adds the DisruptionTarget condition, which tells controllers why the Pod was deleted. */
async function addDisruptionCondition(
  { server, info, codec }: RequestContext,
  pods: Resource,
  options: DeleteOptions,
): Promise<void> {
  if (options.dryRun) return;
  const { uid, resourceVersion } = options.preconditions ?? {};
  await server.storage.update(pods, info.namespace, info.name, (stored) => {
    checkPreconditions(pods, stored, { ...(uid && { uid }), ...(resourceVersion && { resourceVersion }) });
    const draft = deepCopy<Pod>(stored as unknown as Pod);
    const others = (draft.status.conditions ?? []).filter(({ type }) => type !== 'DisruptionTarget');
    draft.status.conditions = [
      ...others,
      {
        type: 'DisruptionTarget',
        status: 'True',
        lastTransitionTime: rfc3339(server.sim.now),
        reason: 'EvictionByEvictionAPI',
        message: 'Eviction API: evicting',
      },
    ];
    return codec.finished(draft, pods);
  });
}
