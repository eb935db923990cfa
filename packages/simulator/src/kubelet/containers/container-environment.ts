/**
 * Resolves the environment variables in a container's spec. If a required ConfigMap, Secret, file or key is
 * missing, the container isn't created. Source: pkg/kubelet/kubelet_pods.go (`makeEnvironmentVariables`),
 * 1.36.4.
 */

import type { FileKeySelector, Node } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { StatusError } from '../../api/status.ts';
import type { ContainerConfig } from '../../api/types/cri-v1.ts';
import { nodeAt } from '../../linux/files.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { volumePath } from '../pods/pod-paths.ts';
import { fetchObjectData } from '../volumes/object-data.ts';
import type { WorkerContext } from '../worker-context.ts';
import { readEnvFileValue } from './environment-file.ts';
import { expandVariables } from './expansion.ts';
import { fieldValue, type PodAddresses } from './field-references.ts';
import { containerNotFound, resourceVariable } from './resource-references.ts';
import { apiEnvironment } from './service-environment.ts';
import { StartError } from './start-error.ts';

type Kind = 'ConfigMap' | 'Secret';
type Source = DeepReadonly<{ name?: string; optional?: boolean }>;

/** Resolves a container's `env` and `envFrom`. Rejects with a StartError whose reason is CreateContainerConfigError. */
export async function resolveEnvironment(
  context: WorkerContext,
  pod: ReadonlyPod,
  container: ReadonlyContainer,
  addresses: PodAddresses,
  serviceVariables: ContainerConfig['envs'],
): Promise<ContainerConfig['envs']> {
  const { client, nodeName } = context;
  const { namespace = '' } = pod.metadata;
  const { env = [], envFrom = [] } = container;
  const values = new Map<string, string>();
  /** Returns the variables that `$(NAME)` can refer to: the Service variables, and those defined so far. */
  const known = (): Map<string, string> =>
    new Map([
      ...[...apiEnvironment, ...serviceVariables].map(({ key, value }) => [key, value] as const),
      ...values,
    ]);
  async function read(kind: Kind, source: Source): Promise<Record<string, string>> {
    try {
      return (await fetchObjectData({ client }, kind, namespace, source)).data;
    } catch (error) {
      throw error instanceof StatusError ? configError(error.message) : error;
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
        ? await client.get<Node>(`/api/v1/nodes/${nodeName}`)
        : undefined;
      const amount = resourceVariable(pod, container, resourceFieldRef, node);
      if (amount === undefined) throw configError(containerNotFound(resourceFieldRef));
      values.set(name, amount);
    } else if (valueFrom?.fileKeyRef) {
      const inFile = fileValue(context, pod, valueFrom.fileKeyRef);
      if (inFile) values.set(name, inFile);
    } else if (!source) values.set(name, expandVariables(value, known()));
    if (!source) continue;
    const keyValue = ownValue(await read(kind, source), source.key);
    if (keyValue !== undefined) values.set(name, keyValue);
    else if (!source.optional)
      throw configError(`couldn't find key ${source.key} in ${kind} ${namespace}/${source.name}`);
  }
  return [...values].map(([key, value]) => ({ key, value }));
}

/** Reads a variable from an env file in a volume. The result is only empty if the key is optional. */
function fileValue(
  { disk }: WorkerContext,
  pod: ReadonlyPod,
  { volumeName, path, key, optional }: DeepReadonly<FileKeySelector>,
): string {
  const hostPath = `${volumePath(pod, volumeName)}/${path}`;
  const file = nodeAt(disk, hostPath);
  const value = file?.kind === 'file' ? readEnvFileValue(file.text, key) : undefined;
  if (value === undefined) throw configError("couldn't parse env file");
  if (!value && !optional)
    throw configError(`environment variable key "${key}" not found in file "${hostPath}"`);
  return value;
}

const configError = (message: string): StartError => new StartError('CreateContainerConfigError', message);
