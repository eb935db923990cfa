/**
 * Rejects new objects in a namespace that doesn't exist or is being deleted. It also prevents the deletion
 * of `default`, `kube-system` and `kube-public`.
 * Source: k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle, 1.36.4.
 */
import { type AdmissionPlugin, concerns, forbidden, type Namespace, notFound, StatusError } from '#engine';

const immortal = ['default', 'kube-system', 'kube-public'];

export const NamespaceLifecycle = {
  name: 'NamespaceLifecycle',
  handles: ({ operation }) => operation !== 'CONNECT',

  admit(attributes, { server }) {
    const { operation, resource, namespace, name } = attributes;
    if (concerns(attributes, 'namespaces')) {
      if (operation === 'DELETE' && immortal.includes(name)) {
        throw forbidden(resource, name, 'this namespace may not be deleted');
      }
      return;
    }
    if (namespace === '' || operation === 'DELETE') return;
    // Skip the lookup for permission checks ("may this user…?"), so they don't reveal which namespaces exist.
    if (resource.resource === 'localsubjectaccessreviews') return;
    const stored = server.lookup<Namespace>('', 'namespaces', '', namespace);
    if (!stored) throw notFound({ group: '', resource: 'namespaces' }, namespace);
    if (operation !== 'CREATE' || stored.status?.phase !== 'Terminating') return;
    const why = `unable to create new content in namespace ${namespace} because it is being terminated`;
    const { status } = forbidden(resource, name, why);
    const message = `namespace ${namespace} is being terminated`;
    const causes = [{ reason: 'NamespaceTerminating', message, field: 'metadata.namespace' }];
    throw new StatusError(status.code, 'Forbidden', status.message ?? '', { ...status.details, causes });
  },
} satisfies AdmissionPlugin;
