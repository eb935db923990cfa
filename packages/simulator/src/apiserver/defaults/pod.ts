/**
 * Fills in a Pod's defaults, which the API server does while decoding it.
 * Source: pkg/apis/core/v1/{defaults,zz_generated.defaults,conversion}.go, 1.36.4.
 */

import type {
  Container,
  EphemeralContainer,
  Pod,
  PodSpec,
  ResourceRequirements,
  Volume,
} from '../../api/generated/core-v1.ts';
import {
  defaultContainerFields,
  defaultFiles,
  defaultPodResources,
  defaultVolumeSource,
  FILE_MODE,
} from './optional-fields.ts';

export function defaultPod(pod: Pod): void {
  const { spec } = pod;
  pod.status ??= {};
  // Stored objects are frozen with `Object.freeze`, and they already have their defaults.
  if (!spec || Object.isFrozen(spec)) return;
  defaultPodSpec(spec);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) spec.terminationGracePeriodSeconds = 1;
  spec.enableServiceLinks ??= true;
  for (const { ports, resources } of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
    if (spec.hostNetwork) for (const port of ports ?? []) port.hostPort ??= port.containerPort;
    if (resources) defaultRequests(resources);
  }
  if (spec.resources) defaultPodResources(spec, spec.resources);
}

/** Defaults for Pods and Pod templates. */
export function defaultPodSpec(spec: PodSpec): void {
  const account = spec.serviceAccountName ?? spec.serviceAccount;
  if (account) {
    spec.serviceAccountName = account;
    spec.serviceAccount = account;
  }
  if (!spec.restartPolicy) spec.restartPolicy = 'Always';
  spec.terminationGracePeriodSeconds ??= 30;
  spec.dnsPolicy ??= 'ClusterFirst';
  spec.securityContext ??= {};
  spec.schedulerName ??= 'default-scheduler';
  for (const volume of spec.volumes ?? []) defaultVolume(volume);
  for (const containers of [spec.initContainers, spec.containers, spec.ephemeralContainers])
    for (const container of containers ?? []) defaultContainer(container);
}

function defaultContainer(container: Container | EphemeralContainer): void {
  container.terminationMessagePath ??= '/dev/termination-log';
  container.terminationMessagePolicy ??= 'File';
  container.imagePullPolicy ??= pullPolicy(container.image ?? '');
  container.resources ??= {};
  for (const port of container.ports ?? []) port.protocol ??= 'TCP';
  defaultContainerFields(container);
}

/** If a resource such as `cpu` has a limit but no request, the request defaults to the limit. */
function defaultRequests(resources: ResourceRequirements): void {
  if (resources.limits) resources.requests = { ...resources.limits, ...resources.requests };
}

function defaultVolume(volume: Volume): void {
  if (Object.keys(volume).every((key) => key === 'name')) volume.emptyDir = {};
  const { projected, image } = volume;
  if (image) image.pullPolicy ??= pullPolicy(image.reference ?? '');
  if (projected) projected.defaultMode ??= FILE_MODE;
  for (const source of projected?.sources ?? []) {
    if (source.serviceAccountToken) source.serviceAccountToken.expirationSeconds ??= 3600;
    defaultFiles(source.downwardAPI);
    // Drop these two sources, because their feature gates are off.
    delete source.clusterTrustBundle;
    delete source.podCertificate;
  }
  defaultVolumeSource(volume);
}

const component = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const domainPart = '(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])';
const reference = new RegExp(
  `^(?:(?=[^/]*[.:A-Z]|localhost/)${domainPart}(?:\\.${domainPart})*(?::\\d+)?/)?${component}(?:/${component})*` +
    '(?::([\\w][\\w.-]{0,127}))?(@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$',
);

/**
 * Returns the default imagePullPolicy: `Always` if the tag is `latest`, or if the image has neither a tag nor
 * a digest. Source: pkg/util/parsers.
 */
function pullPolicy(image: string): 'Always' | 'IfNotPresent' {
  const part = reference.exec(image);
  if (!part) return 'IfNotPresent';
  const [, tag, digest] = part;
  return (tag ?? (digest ? '' : 'latest')) === 'latest' ? 'Always' : 'IfNotPresent';
}
