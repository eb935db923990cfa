/** A Pod's subresources. Source: pkg/registry/core/pod/{strategy.go,storage,rest}. */

import type { Pod } from '../../../api/generated/core-v1.ts';
import { wipeSystemMetadata } from '../../endpoints/draft.ts';
import type { Subresource } from '../../resource.ts';
import { restoreField } from '../kept-metadata.ts';
import type { Binding } from './binding-refusals.ts';
import { bind } from './pod-binding.ts';

export const podSubresources: Readonly<Record<string, Subresource<Pod>>> = {
  status: {
    update: {
      prepareForUpdate: (draft, old) => {
        draft.spec = old.spec as Pod['spec'];
        draft.status ??= {};
        draft.status.qosClass ??= old.status.qosClass as string;
        // Drop `nodeAllocatableResourceClaimStatuses` and `volumeStatus`, because their feature gates are off.
        delete draft.status.nodeAllocatableResourceClaimStatuses;
        for (const { volumeMounts = [] } of draft.status.containerStatuses ?? [])
          for (const mount of volumeMounts) delete mount.volumeStatus;
        delete draft.metadata.deletionTimestamp;
        restoreField(draft.metadata, old.metadata, 'ownerReferences');
      },
      loadValidation: () => import('../../validation/pods/pod-status.ts'),
    },
  },
  binding: {
    kind: { group: '', version: 'v1', kind: 'Binding' },
    defaults: (draft: Binding) => {
      draft.target ??= {};
    },
    create: bind,
  },
  eviction: {
    kind: { group: 'policy', version: 'v1', kind: 'Eviction', alsoVersions: ['v1beta1'] },
    // Unlike a Binding or a TokenRequest, an Eviction doesn't keep the uid that the client sent.
    defaults: wipeSystemMetadata,
    create: async (context, body, pods) => {
      const { evict } = await context.server.sim.load(() => import('./pod-eviction.ts'));
      return evict(context, body, pods);
    },
  },
  ...Object.fromEntries(
    ['ephemeralcontainers', 'resize', 'log', 'exec', 'attach', 'portforward', 'proxy'].map((name) => [
      name,
      {
        loadWhole: async () =>
          (await import('./running-pod-subresources.ts')).runningPodSubresources[name] as Subresource<Pod>,
      },
    ]),
  ),
};
