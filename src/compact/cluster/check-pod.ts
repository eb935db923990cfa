/** The API server's own checks, which no hook can skip. */
import type { Resource } from '../discovery.ts';
import type { KubeObject } from '../objects.ts';
import { json, Status } from '../status.ts';
import { check, NAME } from '../validation.ts';
import { isSame, type Pod } from './objects.ts';

const LABEL_KEY =
  /^([a-z\d.-]+\/)?[a-z\d]([\w.-]{0,61}[a-z\d])?$/i;
const LABEL_VALUE = /^([a-z\d]([\w.-]{0,61}[a-z\d])?)?$/i;

class Invalid extends Status {
  constructor({ kind, metadata }: KubeObject, problem: string) {
    const name = metadata.name ?? '';
    super(
      'BadRequest',
      `${kind} "${name}" is invalid: ${problem}`,
    );
  }

  override toResponse(): Response {
    const { message } = this;
    const type = { apiVersion: 'v1', kind: 'Status' };
    return json(
      {
        ...type,
        status: 'Failure',
        reason: 'Invalid',
        message,
        code: 422,
      },
      422,
    );
  }
}

/** @param old the stored Pod, if this is an update */
export function checkPod(pod: Pod, old?: Pod): void {
  Object.assign(
    pod,
    decode(pod, { apiVersion: 'v1', kind: 'Pod' }),
  );
  checkName(pod);
  check(pod, 'Pod');
  const problem =
    findProblem(pod) ?? (old && findForbiddenChange(pod, old));
  if (problem) throw new Invalid(pod, problem);
}

export function checkName(object: KubeObject): void {
  const { name } = object.metadata;
  if (matches(name, NAME)) return;
  const rule =
    name?.length > 253
      ? 'must be no more than 253 characters'
      : 'a lowercase RFC 1123 subdomain must consist of ' +
        "lower case alphanumeric characters, '-' or '.', " +
        'and must start and end with an alphanumeric ' +
        'character';
  throw new Invalid(
    object,
    name
      ? `${invalidValue('metadata.name', name)}: ${rule}`
      : 'metadata.name: Required value: name or generateName ' +
          'is required',
  );
}

/**
 * Reads a request's body. The path supplies a missing kind,
 * version or namespace.
 */
export function decode(
  sent: KubeObject,
  expected: Omit<Resource, 'name'>,
): KubeObject {
  const kind = sent.kind || expected.kind;
  const apiVersion = sent.apiVersion || expected.apiVersion;
  const version = `${apiVersion}`.split('/').at(-1);
  const refusal =
    `${kind} in version "${version}" ` +
    `cannot be handled as a ${expected.kind}`;
  if (kind !== expected.kind)
    throw new Status('BadRequest', refusal);
  const problem =
    apiVersion === expected.apiVersion
      ? findDecodingProblem(sent)
      : `${refusal}: no kind "${kind}" is registered ` +
        `for version "${apiVersion}"`;
  if (problem) throw new Status('BadRequest', problem);
  const metadata = { ...sent.metadata };
  if (kind !== 'Node') metadata.namespace = 'default';
  return { ...sent, apiVersion, kind, metadata };
}

function findDecodingProblem({
  metadata,
  spec,
}: KubeObject): string | undefined {
  if (typeof (metadata ?? {}) !== 'object')
    return 'metadata must be an object';
  if ((metadata?.namespace || 'default') !== 'default')
    return 'this cluster only has the namespace default';
  const containers = spec?.containers ?? [];
  const isList =
    Array.isArray(containers) &&
    containers.every(
      (each) => each && typeof each === 'object',
    );
  return isList
    ? undefined
    : 'spec.containers must be a list of objects';
}

function findProblem({
  metadata,
  spec,
}: Pod): string | undefined {
  const { containers, nodeName = '' } = spec;
  if (!Array.isArray(containers) || containers.length === 0)
    return 'spec.containers: Required value';
  for (const [at, container] of containers.entries()) {
    const path = `spec.containers[${at}]`;
    for (const field of ['name', 'image'] as const)
      if (!matches(container?.[field], /./))
        return `${path}.${field}: Required value`;
    if (
      containers
        .slice(0, at)
        .some(({ name }) => name === container.name)
    )
      return (
        `${path}.name: Duplicate value: ` +
        `"${container.name}"`
      );
  }
  if (!matches(nodeName, /^[a-z\d.-]*$/))
    return invalidValue('spec.nodeName', nodeName);
  if (typeof metadata.labels !== 'object')
    return invalidValue('metadata.labels', metadata.labels);
  for (const [key, value] of Object.entries(metadata.labels)) {
    if (!matches(key, LABEL_KEY))
      return invalidValue('metadata.labels', key);
    if (!matches(value, LABEL_VALUE))
      return invalidValue('metadata.labels', value);
  }
  return undefined;
}

const matches = (value: unknown, pattern: RegExp): boolean =>
  typeof value === 'string' && pattern.test(value);

const invalidValue = (path: string, value: unknown): string =>
  `${path}: Invalid value: ${JSON.stringify(value)}`;

function findForbiddenChange(
  pod: Pod,
  old: Pod,
): string | undefined {
  for (const field of ['name', 'uid'] as const)
    if (pod.metadata[field] !== old.metadata[field])
      return `metadata.${field}: field is immutable`;
  if (isSame(fixedPartOf(pod), fixedPartOf(old)))
    return undefined;
  return (
    'spec: Forbidden: an update may only ' +
    'change images and tolerations'
  );
}

const fixedPartOf = ({ spec }: Pod): object => ({
  ...spec,
  tolerations: [],
  containers: spec.containers.map((each) => ({
    ...each,
    image: '',
  })),
});
