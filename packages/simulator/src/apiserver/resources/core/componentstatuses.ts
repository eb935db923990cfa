import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import { notFound } from '../../../api/status.ts';
import { buildSelectorFilter } from '../../endpoints/handlers-read.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import { convertToFormat, type HandlerResponse, methodNotAllowed, negotiate } from '../../responses.ts';
import { column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

interface ComponentStatus extends KubeObject {
  conditions?: { type: string; status: string; message?: string; error?: string }[];
}

/**
 * The ComponentStatus resource. It isn't stored, and always reports every control plane component as healthy.
 * Source: pkg/registry/core/componentstatus.
 */
export const componentStatuses: Resource<ComponentStatus> = {
  ...resourceNames('v1', 'componentstatuses'),
  deprecated: 'v1 ComponentStatus is deprecated in v1.19+',
  verbs: ['get', 'list'],
  connect: answer,
  ...table<ComponentStatus>(
    nameColumn,
    column('Status', (component) => (health(component)?.status === 'True' ? 'Healthy' : 'Unhealthy')),
    column('Message', (component) => health(component)?.message ?? ''),
    column('Error', (component) => health(component)?.error ?? ''),
  ),
};

const health = ({ conditions }: DeepReadonly<ComponentStatus>) =>
  conditions?.find(({ type }) => type === 'Healthy');

const components = ['controller-manager', 'etcd-0', 'scheduler'].map(
  (name): ComponentStatus => ({
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name, creationTimestamp: null },
    conditions: [{ type: 'Healthy', status: 'True', message: 'ok' }],
  }),
);

async function answer({ server, info, request }: RequestContext, resource: Resource): HandlerResponse {
  const form = await negotiate(request, resource, server.sim);
  const respondWith = (body: Parameters<typeof convertToFormat>[0]) => ({
    status: 200,
    body: convertToFormat(body, form, server.sim.now),
  });
  if (info.verb === 'list') {
    const matches = await buildSelectorFilter(server, resource, request.query ?? {});
    const items = components.filter(matches).map(({ kind: _, apiVersion: __, ...item }) => item);
    return respondWith({
      kind: 'ComponentStatusList',
      apiVersion: 'v1',
      metadata: {},
      items: items as unknown as KubeObject[],
    });
  }
  if (info.verb !== 'get') throw methodNotAllowed();
  const component = components.find(({ metadata }) => metadata.name === info.name);
  if (!component) throw notFound({ group: '', resource: 'componentstatus' }, info.name);
  return respondWith(component);
}
