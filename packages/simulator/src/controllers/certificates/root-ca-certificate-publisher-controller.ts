/**
 * Keeps the cluster's root certificate in every namespace, as the ConfigMap `kube-root-ca.crt`. The kubelet mounts it into
 * each Pod, next to the token of the Pod's service account.
 * Source: pkg/controller/certificates/rootcacertpublisher/publisher.go, 1.36.4.
 */

import type { ConfigMap, Namespace } from '../../api/generated/core-v1.ts';
import { deepEqual } from '../../api/object.ts';
import { rootCaConfigMap } from '../../api/root-ca.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({
    workers: 1,
    async sync(namespace) {
      if (namespaces.get(namespace)?.status?.phase !== 'Active') return;
      const wanted = rootCaConfigMap(namespace);
      const path = `/api/v1/namespaces/${namespace}/configmaps`;
      const existing = configMaps.get(`${namespace}/${wanted.metadata.name}`);
      if (!existing) await client.create(path, wanted);
      else if (!deepEqual(existing.data, wanted.data))
        await client.update(`${path}/${wanted.metadata.name}`, { ...existing, data: wanted.data });
    },
  });
  const onConfigMapChange = ({ metadata }: ConfigMap): void => {
    if (metadata.name === 'kube-root-ca.crt') work.add(metadata.namespace ?? '');
  };
  const namespaces = watch<Namespace>('/api/v1/namespaces', onAddOrUpdate(work.enqueue));
  const configMaps = watch<ConfigMap>('/api/v1/configmaps', {
    updated: (_, after) => onConfigMapChange(after),
    deleted: onConfigMapChange,
  });
}
