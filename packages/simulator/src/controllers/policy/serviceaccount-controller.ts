/**
 * Keeps a service account called `default` in every namespace. Pods that don't name another one use it.
 * Source: pkg/controller/serviceaccount/serviceaccounts_controller.go, 1.36.4.
 */
import type { Namespace, ServiceAccount } from '../../api/generated/core-v1.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({
    workers: 1,
    async sync(namespace) {
      if (namespaces.get(namespace)?.status?.phase !== 'Active') return;
      if (accounts.has(`${namespace}/default`)) return;
      await client.create(`/api/v1/namespaces/${namespace}/serviceaccounts`, {
        kind: 'ServiceAccount',
        apiVersion: 'v1',
        metadata: { name: 'default', namespace },
      });
    },
  });
  const namespaces = watch<Namespace>('/api/v1/namespaces', onAddOrUpdate(work.enqueue));
  const accounts = watch<ServiceAccount>('/api/v1/serviceaccounts', {
    deleted: ({ metadata }) => work.add(metadata.namespace ?? ''),
  });
}
