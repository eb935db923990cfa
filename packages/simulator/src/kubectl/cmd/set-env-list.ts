/** `kubectl set env --list` and `--resolve`. Source: k8s.io/kubectl/pkg/cmd/set/env/env_resolve.go. */

import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import type { ConfigMap, Container, EnvVar } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { resolveResourceField } from '../describe/describe-environment.ts';
import { CommandError } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';

type Source = NonNullable<EnvVar['valueFrom']>;

/** Prints a container's variables. A reference that can't be resolved doesn't fail the command. */
export async function listEnv(session: Session, object: KubeObject, container: Container): Promise<void> {
  session.stdout += `# ${object.kind} ${object.metadata.name}, container ${container.name}\n`;
  const namesByError = new Map<string, string[]>();
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    let found = valueFrom ? undefined : value;
    try {
      if (valueFrom && session.flags.on('resolve'))
        found = await resolve(session, object, container, valueFrom);
    } catch (error) {
      if (!isFailure(error)) throw error;
      namesByError.set(error.message, [...(namesByError.get(error.message) ?? []), name]);
    }
    session.stdout +=
      valueFrom && found === undefined
        ? `# ${name} from ${describeSource(valueFrom)}\n`
        : `${name}=${found}\n`;
  }
  session.stderr += [...namesByError]
    .map(([why, names]) => `error retrieving reference for ${names.sort().join(', ')}: ${why}\n`)
    .sort()
    .join('');
}

async function resolve(
  session: Session,
  object: KubeObject,
  container: Container,
  from: Source,
): Promise<string> {
  const { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef } = from;
  if (fieldRef) return resolveField(object, fieldRef.fieldPath);
  if (resourceFieldRef) return String(resolveResourceField(container, resourceFieldRef));
  const reference = configMapKeyRef ?? secretKeyRef;
  if (!reference) throw new CommandError('invalid valueFrom');
  const { name, key } = reference;
  const path = `/api/v1/namespaces/${session.namespace}/${secretKeyRef ? 'secrets' : 'configmaps'}/${name}`;
  const { data } = await sendGet<ConfigMap>(session, path, { accept: accept.protobuf });
  const value = ownValue(data, key);
  if (value === undefined)
    throw new CommandError(`key ${key} not found in ${secretKeyRef ? 'secret' : 'config map'} ${name}`);
  return secretKeyRef ? textOrBytes(fromBase64(value)) : value;
}

/** Resolves a `fieldRef`. For a workload, kubectl reads the workload's own metadata, and not its template's. */
function resolveField({ metadata }: KubeObject, path: string): string {
  const [, map, key = ''] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path) ?? [];
  if (map) return ownValue(map === 'labels' ? metadata.labels : metadata.annotations, key) ?? '';
  const field = (['name', 'namespace', 'uid'] as const).find((name) => path === `metadata.${name}`);
  if (!field) throw new CommandError(`unsupported fieldPath: ${path}`);
  return metadata[field] ?? '';
}

function describeSource({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Source): string {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  if (!resourceFieldRef) return 'invalid valueFrom';
  const { containerName, resource } = resourceFieldRef;
  return `resource field ${containerName ? `${containerName}/` : ''}${resource}`;
}
