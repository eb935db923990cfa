import type { Pod } from '../../../api/generated/core-v1.ts';
import type { KubeObject } from '../../../api/object.ts';
import { success } from '../../../api/status.ts';
import { rfc3339 } from '../../../sim/time.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import type { Binding } from './binding-refusals.ts';

/**
 * Assigns a Pod to a node. This is the only way to set spec.nodeName on an existing Pod.
 * Source: pkg/registry/core/pod/storage `BindingREST`.
 */
export async function bind(context: RequestContext, body: KubeObject, pods: Resource): Promise<KubeObject> {
  const { server, info, request } = context;
  const { metadata, target } = body as Binding;
  const { name } = info;
  const refusals = () => server.sim.load(() => import('./binding-refusals.ts'));
  if (name !== metadata.name || (target?.kind && target.kind !== 'Node') || !target?.name)
    throw (await refusals()).wrongBinding(body as Binding, name);
  const node = target.name;
  await server.storage.update(
    pods,
    info.namespace,
    name,
    async (current) => {
      const pod = current as unknown as Pod;
      const { uid, resourceVersion, deletionTimestamp } = pod.metadata;
      const failsPrecondition =
        (metadata.uid && metadata.uid !== uid) ||
        (metadata.resourceVersion && metadata.resourceVersion !== resourceVersion);
      if (failsPrecondition || deletionTimestamp || pod.spec.nodeName || pod.spec.schedulingGates?.length)
        throw (await refusals()).notBindable(body as Binding, pod, info, pods);
      const { annotations, labels, ...otherMetadata } = pod.metadata;
      const conditions = (pod.status.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
      const draft: Pod = {
        ...pod,
        metadata: {
          ...otherMetadata,
          ...((labels || metadata.labels) && { labels: { ...labels, ...metadata.labels } }),
          ...((annotations || metadata.annotations) && {
            annotations: { ...annotations, ...metadata.annotations },
          }),
        },
        spec: { ...pod.spec, nodeName: node },
        status: {
          ...pod.status,
          conditions: [
            ...conditions,
            { type: 'PodScheduled', status: 'True', lastTransitionTime: rfc3339(server.sim.now) },
          ].map((condition) => ({ ...condition })),
        },
      };
      delete draft.status.nominatedNodeName;
      return context.codec.finished(draft, pods);
    },
    { dryRun: request.query?.dryRun === 'All' },
  );
  return success(201);
}
