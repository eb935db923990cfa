/**
 * Checks the resource usage of a workload's Pods every 15 seconds, and scales the workload.
 * Source: pkg/controller/podautoscaler/horizontal.go, 1.36.4.
 */

import type { Scale } from '../../api/generated/autoscaling-v1.ts';
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
  MetricSpec,
  MetricStatus,
} from '../../api/generated/autoscaling-v2.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { deepEqual, type KubeObject, objectKey, type Quantity } from '../../api/object.ts';
import { parseLabelSelector } from '../../api/parse-label-selector.ts';
import { quantityMillis } from '../../api/quantities.ts';
import { StatusError } from '../../api/status.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { collectionPath, discoverDeletableResources } from '../served-resources.ts';
import {
  type PodUsage,
  proposeReplicas,
  type ReplicaProposal,
  type ResourceTarget,
} from './replica-calculator.ts';
import { ScalingLimits } from './scaling-limits.ts';

const SYNC_PERIOD = seconds(15);

interface PodMetrics extends KubeObject {
  readonly containers: readonly { readonly name: string; readonly usage: Record<string, Quantity> }[];
}

/** The number of replicas that the metrics call for, and the metric that decided it. */
interface Recommendation {
  readonly replicas: number;
  readonly metric: string;
  readonly statuses: MetricStatus[];
}

/** The error for a metric that can't be used. `reason` becomes the reason of an Event. */
class MetricError extends Error {
  override readonly name = 'MetricError';
  readonly reason: string;
  readonly what: string;

  constructor(reason: string, what: string, message: string) {
    super(message);
    this.reason = reason;
    this.what = what;
  }
}

export function startController(context: ControllerContext): void {
  const { sim, client, events, watch, queue } = context;
  const work = queue({ workers: 5, sync });
  const limits = new Map<string, ScalingLimits>();
  const enqueue = (autoscaler: HorizontalPodAutoscaler): void => {
    work.addAfter(objectKey(autoscaler), SYNC_PERIOD);
    if (
      autoscaler.spec?.metrics?.some((each) => (each.resource ?? each.containerResource)?.name === 'memory')
    )
      notesOf(sim).add(notSimulated('how much memory servers use', 'Each uses 4Mi here, whatever its load.'));
  };
  const autoscalers = watch<HorizontalPodAutoscaler>('/apis/autoscaling/v2/horizontalpodautoscalers', {
    ...onAddOrUpdate(enqueue),
    deleted: (autoscaler) => limits.delete(objectKey(autoscaler)),
  });
  const pods = watch<Pod>('/api/v1/pods');
  let resources: ReturnType<typeof discoverDeletableResources> | undefined;

  async function sync(key: string): Promise<void> {
    const autoscaler = autoscalers.get(key);
    if (!autoscaler?.spec) return;
    work.addAfter(key, SYNC_PERIOD);
    const status = await reconcile(autoscaler);
    if (deepEqual(status, autoscaler.status)) return;
    try {
      await updateStatus(client, autoscaler, status);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      events.event(autoscaler, 'Warning', 'FailedUpdateStatus', error.message);
    }
  }

  async function reconcile(autoscaler: HorizontalPodAutoscaler): Promise<HorizontalPodAutoscalerStatus> {
    const { spec, status } = autoscaler as Required<HorizontalPodAutoscaler>;
    const key = objectKey(autoscaler);
    const conditions = new Conditions(status.conditions ?? [], rfc3339(sim.now));
    const warn = (reason: string, message: string): void =>
      events.event(autoscaler, 'Warning', reason, message);
    let path: string;
    let scale: Scale;
    try {
      path = await scalePath(autoscaler);
      scale = await client.get<Scale>(path);
    } catch (error) {
      const { message } = error as Error;
      warn('FailedGetScale', message);
      const problem = `the HPA controller was unable to get the target's current scale: ${message}`;
      conditions.set('AbleToScale', false, 'FailedGetScale', problem);
      return { ...status, conditions: conditions.all };
    }
    conditions.set('AbleToScale', true, 'SucceededGetScale');
    const current = scale.spec?.replicas ?? 0;
    const { minReplicas = 1, maxReplicas } = spec;
    const limit = limits.get(key) ?? new ScalingLimits(current, sim.now);
    limits.set(key, limit);
    let desired = current;
    let why = '';
    let statuses: MetricStatus[] = [];
    if (current === 0 && minReplicas !== 0) conditions.set('ScalingActive', false, 'ScalingDisabled');
    else if (current > maxReplicas) {
      why = 'Current number of replicas above Spec.MaxReplicas';
      desired = maxReplicas;
    } else if (current < minReplicas) {
      why = 'Current number of replicas below Spec.MinReplicas';
      desired = minReplicas;
    } else {
      let wanted: Recommendation;
      try {
        wanted = await computeReplicas(autoscaler, scale, conditions);
      } catch (error) {
        if (!(error instanceof MetricError)) throw error;
        warn('FailedComputeMetricsReplicas', error.message);
        return { ...status, currentReplicas: current, conditions: conditions.all };
      }
      statuses = wanted.statuses;
      why = wanted.replicas > current ? `${wanted.metric} above target` : 'All metrics below target';
      const limited = limit.limit(current, wanted.replicas, spec, sim.now);
      conditions.set('AbleToScale', true, limited.stabilized ?? 'ReadyForNewScale');
      conditions.set('ScalingLimited', limited.reason !== 'DesiredWithinRange', limited.reason);
      desired = limited.replicas;
    }
    let { lastScaleTime } = status;
    if (desired !== current) {
      try {
        await client.update(path, { ...scale, spec: { ...scale.spec, replicas: desired } });
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        const { message } = error;
        warn('FailedRescale', `New size: ${desired}; reason: ${why}; error: ${message}`);
        const problem = `the HPA controller was unable to update the target scale: ${message}`;
        conditions.set('AbleToScale', false, 'FailedUpdateScale', problem);
        return { ...status, currentReplicas: current, conditions: conditions.all };
      }
      const message = `the HPA controller was able to update the target scale to ${desired}`;
      conditions.set('AbleToScale', true, 'SucceededRescale', message);
      events.event(autoscaler, 'Normal', 'SuccessfulRescale', `New size: ${desired}; reason: ${why}`);
      limit.recordScaling(current, desired, sim.now);
      lastScaleTime = rfc3339(sim.now);
    }
    return {
      ...(lastScaleTime && { lastScaleTime }),
      currentReplicas: current,
      desiredReplicas: desired,
      ...(statuses.length > 0 && { currentMetrics: statuses }),
      conditions: conditions.all,
    };
  }

  async function scalePath({ metadata, spec }: HorizontalPodAutoscaler): Promise<string> {
    const { kind = '', name = '', apiVersion = '' } = spec?.scaleTargetRef ?? {};
    const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
    resources ??= discoverDeletableResources(client);
    const resource = (await resources).find((each) => each.kind === kind && each.group === group);
    if (!resource) throw new Error(`no matches for kind "${kind}" in group "${group}"`);
    return `${collectionPath(resource, metadata.namespace)}/${name}/scale`;
  }

  /** Uses the metric that calls for the most replicas. While a metric is missing, the workload can't scale down. */
  async function computeReplicas(
    autoscaler: HorizontalPodAutoscaler,
    scale: Scale,
    conditions: Conditions,
  ): Promise<Recommendation> {
    const metrics = autoscaler.spec?.metrics ?? [];
    const current = scale.spec?.replicas ?? 0;
    const statuses: MetricStatus[] = [];
    const errors: MetricError[] = [];
    let most: { replicas: number; metric: string } | undefined;
    for (const metric of metrics) {
      try {
        const result = await measure(autoscaler, metric, scale);
        statuses.push(result.status);
        if (!most || result.replicas > most.replicas) most = result;
      } catch (error) {
        if (!(error instanceof MetricError)) throw error;
        events.event(autoscaler, 'Warning', error.reason, error.message);
        errors.push(error);
      }
    }
    const [first] = errors;
    if (first && (!most || most.replicas < current)) {
      const message = `the HPA was unable to compute the replica count: ${first.message}`;
      conditions.set('ScalingActive', false, first.reason, message);
      throw new MetricError(
        first.reason,
        first.what,
        `invalid metrics (${errors.length} invalid out of ${metrics.length}), first error is: failed to get ${first.what} metric value: ${first.message}`,
      );
    }
    const { replicas, metric } = most ?? { replicas: current, metric: '' };
    const message = `the HPA was able to successfully calculate a replica count from ${metric}`;
    conditions.set('ScalingActive', true, 'ValidMetricFound', message);
    return { replicas, metric, statuses };
  }

  async function measure(
    { metadata }: HorizontalPodAutoscaler,
    { type, resource, containerResource, pods: podsMetric, object, external }: MetricSpec,
    scale: Scale,
  ): Promise<{ replicas: number; metric: string; status: MetricStatus }> {
    const source = resource ?? containerResource;
    if (!source) {
      const metric = (podsMetric ?? object ?? external)?.metric.name ?? '';
      const api = external ? 'external' : 'custom';
      throw new MetricError(
        `FailedGet${type}Metric`,
        type.toLowerCase(),
        `unable to get metric ${metric}: unable to fetch metrics from ${api} metrics API: no ${api} metrics API (${api}.metrics.k8s.io) registered`,
      );
    }
    const { name, target } = source;
    const resourceTarget: ResourceTarget = {
      resource: name,
      ...(containerResource && { container: containerResource.container }),
      ...(target.averageValue === undefined
        ? { utilization: target.averageUtilization ?? 0 }
        : { average: quantityMillis(target.averageValue) }),
    };
    const { replicas, ...current } = await propose(metadata.namespace ?? '', scale, resourceTarget);
    const value = metricValue(current);
    const kind = containerResource ? 'container resource' : 'resource';
    return {
      replicas,
      metric: `${name} ${kind}${target.averageValue === undefined ? ' utilization (percentage of request)' : ''}`,
      status: containerResource
        ? { type, containerResource: { name, container: containerResource.container, current: value } }
        : { type, resource: { name, current: value } },
    };
  }

  async function propose(namespace: string, scale: Scale, target: ResourceTarget): Promise<ReplicaProposal> {
    const labelSelector = scale.status?.selector ?? '';
    const selector = parseLabelSelector(labelSelector);
    const selectedPods = [...pods.values()].filter(
      ({ metadata }) => metadata.namespace === namespace && selector.matches(metadata.labels),
    );
    try {
      const usage = await fetchUsage(namespace, labelSelector, target);
      return proposeReplicas(scale.spec?.replicas ?? 0, selectedPods, usage, target, sim.now);
    } catch (error) {
      const reason =
        target.container === undefined ? 'FailedGetResourceMetric' : 'FailedGetContainerResourceMetric';
      const what = `${target.resource} ${target.container === undefined ? 'resource' : 'container resource'}`;
      const { message } = error as Error;
      throw new MetricError(reason, what, `failed to get ${target.resource} utilization: ${message}`);
    }
  }

  async function fetchUsage(
    namespace: string,
    labelSelector: string,
    target: ResourceTarget,
  ): Promise<PodUsage> {
    const { resource, container } = target;
    const unable = `unable to get metrics for resource ${resource}`;
    const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods`;
    const { items } = await client.list<PodMetrics>(path, { labelSelector }).catch(({ message }: Error) => {
      throw new Error(`${unable}: unable to fetch metrics from resource metrics API: ${message}`);
    });
    if (items.length === 0) throw new Error(`${unable}: no metrics returned from resource metrics API`);
    return new Map(
      items.map(({ metadata, containers }) => [
        metadata.name ?? '',
        containers
          .filter(({ name }) => container === undefined || name === container)
          .reduce((sum, { usage }) => sum + quantityMillis(usage[resource] ?? '0'), 0),
      ]),
    );
  }
}

/** The messages of the conditions whose text is fixed, by reason. */
const messages: Readonly<Record<string, string>> = {
  SucceededGetScale: "the HPA controller was able to get the target's current scale",
  ScalingDisabled: 'scaling is disabled since the replica count of the target is zero',
  ReadyForNewScale: 'recommended size matches current size',
  DesiredWithinRange: 'the desired count is within the acceptable range',
  TooFewReplicas: 'the desired replica count is less than the minimum replica count',
  TooManyReplicas: 'the desired replica count is more than the maximum replica count',
  ScaleUpLimit: 'the desired replica count is increasing faster than the maximum scale rate',
  ScaleDownLimit: 'the desired replica count is decreasing faster than the maximum scale rate',
  ScaleUpStabilized:
    'recent recommendations were lower than current one, applying the lowest recent recommendation',
  ScaleDownStabilized:
    'recent recommendations were higher than current one, applying the highest recent recommendation',
};

const metricValue = ({ utilization, average }: Omit<ReplicaProposal, 'replicas'>) => ({
  ...(utilization !== undefined && { averageUtilization: utilization }),
  averageValue: average % 1_000 === 0 ? String(average / 1_000) : `${average}m`,
});

/** An autoscaler's conditions. Each keeps the time when its status changed. */
class Conditions {
  readonly all: HorizontalPodAutoscalerCondition[];
  readonly #time: string;

  constructor(all: readonly HorizontalPodAutoscalerCondition[], time: string) {
    this.all = [...all];
    this.#time = time;
  }

  set(type: string, isTrue: boolean, reason: string, message = messages[reason] ?? ''): void {
    const status = isTrue ? 'True' : 'False';
    const before = this.all.find((other) => other.type === type);
    const lastTransitionTime = (before?.status === status && before.lastTransitionTime) || this.#time;
    const next = { type, status, lastTransitionTime, reason, message };
    if (before) this.all[this.all.indexOf(before)] = next;
    else this.all.push(next);
  }
}
