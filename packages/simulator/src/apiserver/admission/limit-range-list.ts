/**
 * If LimitRanger's cache has no LimitRange for a namespace, LimitRanger checks in etcd to be sure.
 * While etcd is down, a new Pod can therefore fail during admission, before the attempt to store it.
 * Source: plugin/pkg/admission/limitranger/admission.go, `GetLimitRanges`.
 */
import { runningMembers } from '../../etcd/members/running.ts';
import type {
  AdmissionAttributes,
  AdmissionContext,
  AdmissionPlugin,
} from '../../plugin-api/admission/admission.ts';
import { perSimulation } from '../../sim/per-simulation.ts';
import { seconds } from '../../sim/time.ts';

const CACHE_TTL = seconds(30);

/** For each namespace, when the cached answer "no LimitRanges here" expires. */
const cacheExpiry = perSimulation(() => new Map<string, number>());

const needsList = (
  { operation, resource, subresource, namespace }: AdmissionAttributes,
  { server: { sim } }: AdmissionContext,
): boolean =>
  operation === 'CREATE' &&
  !subresource &&
  (resource.resource === 'pods' || resource.resource === 'persistentvolumeclaims') &&
  sim.now >= (cacheExpiry(sim).get(namespace) ?? 0);

/** Wraps LimitRanger to simulate the etcd read that it makes when no LimitRange is cached for a namespace. */
export const withLiveList = (plugin: AdmissionPlugin): AdmissionPlugin => ({
  name: plugin.name,
  handles: (attributes, context) => plugin.handles(attributes, context) || needsList(attributes, context),
  async admit(attributes, context) {
    if (plugin.handles(attributes, context)) return plugin.admit?.(attributes, context);
    const { sim } = context.server;
    const { namespace } = attributes;
    // This read fails while etcd is down. We skip the read unless individual etcd servers are simulated.
    await runningMembers(sim).operator?.members.readBeforeWrite(`/registry/limitranges/${namespace}/`);
    cacheExpiry(sim).set(namespace, sim.now + CACHE_TTL);
  },
  validate: (attributes, context) =>
    plugin.handles(attributes, context) ? plugin.validate?.(attributes, context) : undefined,
});
