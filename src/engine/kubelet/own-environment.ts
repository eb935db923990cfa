/**
 * A container's own variables, of which the values stand in ConfigMaps and Secrets. One that is missing, or lacks the
 * key, keeps the container from being made. Source: pkg/kubelet/kubelet_pods.go (`makeEnvironmentVariables`), 1.36.4.
 * `fileKeyRef` isn't modeled: such a variable is empty.
 */
import type { Container, Node, Pod } from '../api/core-v1.ts';
import type { ContainerConfig } from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { StatusError } from '../api/status.ts';
import { apiEnvironment } from './container-config.ts';
import { expanded } from './expansion.ts';
import { type Addresses, fieldValue, resourceValue } from './field-references.ts';
import { dataOf } from './object-data.ts';
import { StartError } from './start-error.ts';
import type { WorkerContext } from './worker-context.ts';

type Kind = 'ConfigMap' | 'Secret';
type Source = DeepReadonly<{ name?: string; optional?: boolean }>;

/** Rejects with a StartError, CreateContainerConfigError. */
export async function ownEnvironment(
  { client, name: kubelet }: Pick<WorkerContext, 'client' | 'name'>,
  pod: DeepReadonly<Pod>,
  container: DeepReadonly<Container>,
  addresses: Addresses,
  ofServices: ContainerConfig['envs'],
): Promise<ContainerConfig['envs']> {
  const { namespace = '' } = pod.metadata;
  const { env = [], envFrom = [] } = container;
  const values = new Map<string, string>();
  /** A value can name the variables before it, and those of Services. */
  const known = (): Map<string, string> =>
    new Map([
      ...[...apiEnvironment, ...ofServices].map(({ key, value }) => [key, value] as const),
      ...values,
    ]);
  async function read(kind: Kind, source: Source): Promise<Record<string, string>> {
    try {
      return (await dataOf({ client }, kind, namespace, source)).data;
    } catch (error) {
      throw error instanceof StatusError ? refused(error.message) : error;
    }
  }
  for (const { prefix = '', configMapRef, secretRef } of envFrom) {
    const data = configMapRef
      ? await read('ConfigMap', configMapRef)
      : secretRef && (await read('Secret', secretRef));
    for (const [key, value] of Object.entries(data ?? {})) values.set(prefix + key, value);
  }
  for (const { name, value = '', valueFrom } of env) {
    const kind = valueFrom?.secretKeyRef ? 'Secret' : 'ConfigMap';
    const source = valueFrom?.secretKeyRef ?? valueFrom?.configMapKeyRef;
    if (valueFrom?.fieldRef) values.set(name, fieldValue(pod, valueFrom.fieldRef.fieldPath, addresses));
    else if (valueFrom?.resourceFieldRef) {
      const { resourceFieldRef } = valueFrom;
      const node = resourceFieldRef.resource.startsWith('limits.')
        ? await client.get<Node>(`/api/v1/nodes/${kubelet.slice('kubelet/'.length)}`)
        : undefined;
      values.set(name, resourceValue(container, resourceFieldRef, node));
    } else if (!source) values.set(name, expanded(value, known()));
    if (!source) continue;
    const found = (await read(kind, source))[source.key];
    if (found !== undefined) values.set(name, found);
    else if (!source.optional)
      throw refused(`couldn't find key ${source.key} in ${kind} ${namespace}/${source.name}`);
  }
  return [...values].map(([key, value]) => ({ key, value }));
}

const refused = (message: string): StartError => new StartError('CreateContainerConfigError', message);
