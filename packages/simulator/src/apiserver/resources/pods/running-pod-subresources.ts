/**
 * The subresources for debugging a running Pod, resizing it, reading its log and connecting to it.
 * Source: pkg/registry/core/pod/{strategy.go,rest}.
 */

import type { Container, Pod } from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepEqual } from '../../../api/object.ts';
import type { Subresource } from '../../resource.ts';
import { restoreField } from '../kept-metadata.ts';
import { checkDebugSecrets } from './debug-secrets.ts';
import { connectTo, podLog } from './kubelet-connections.ts';
import { checkResize } from './pod-resize.ts';
import { proxyToPod } from './proxying.ts';

export const runningPodSubresources: Readonly<Record<string, Subresource<Pod>>> = {
  ephemeralcontainers: {
    update: {
      prepareForUpdate: (draft, old) => {
        const { ephemeralContainers } = draft.spec;
        reset(draft, old);
        if (ephemeralContainers) draft.spec.ephemeralContainers = ephemeralContainers;
        else delete draft.spec.ephemeralContainers;
        countGeneration(draft, old);
      },
      checkValid: checkDebugSecrets,
      loadValidation: () => import('../../validation/pods/ephemeral-containers.ts'),
    },
  },
  resize: {
    update: {
      prepareForUpdate: (draft, old) => {
        keepResources(draft, old);
        countGeneration(draft, old);
      },
      checkValid: checkResize,
      loadValidation: () => import('../../validation/pods/pod-resize.ts'),
    },
  },
  log: { get: podLog },
  exec: { connect: connectTo('exec') },
  attach: { connect: connectTo('attach') },
  portforward: { connect: connectTo('portForward') },
  proxy: { connect: proxyToPod },
};

/**
 * Resets the draft to the old Pod. The caller then copies back the fields that may change.
 * Source: metav1.ResetObjectMetaForStatus.
 */
function reset(draft: Pod, old: DeepReadonly<Pod>): void {
  draft.spec = deepCopy<Pod['spec']>(old.spec);
  draft.status = deepCopy<Pod['status']>(old.status);
  const preserved = ['deletionTimestamp', 'labels', 'annotations', 'finalizers', 'ownerReferences'] as const;
  for (const key of preserved) restoreField(draft.metadata, old.metadata, key);
}

function countGeneration(draft: Pod, old: DeepReadonly<Pod>): void {
  if (!deepEqual(draft.spec, old.spec)) draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
}

/** Takes only the resources and resize policies from the update. Validation rejects reordered containers. */
function keepResources(draft: Pod, old: DeepReadonly<Pod>): void {
  const { containers, initContainers = [], resources } = draft.spec;
  const before = old.spec;
  if (containers.length !== before.containers.length) return;
  if (initContainers.length !== (before.initContainers?.length ?? 0)) return;
  reset(draft, old);
  if (resources) draft.spec.resources = resources;
  else delete draft.spec.resources;
  draft.spec.containers = mergeResources(containers, before.containers);
  if (before.initContainers)
    draft.spec.initContainers = mergeResources(initContainers, before.initContainers);
}

function mergeResources(now: Container[], before: readonly DeepReadonly<Container>[]): Container[] {
  if (now.some(({ name }, i) => name !== before[i]?.name)) return now;
  return before.map((old, i) => {
    const { resources, resizePolicy } = now[i] as Container;
    const container = deepCopy<Container>(old);
    if (resources) container.resources = resources;
    if (resizePolicy) container.resizePolicy = resizePolicy;
    else delete container.resizePolicy;
    return container;
  });
}
