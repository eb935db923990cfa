/** What a rehearsal assumed or didn't check, so that a report without findings doesn't promise too much. */

import type { Container, Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { NetworkPolicy } from '@one-pod/simulator/api/generated/networking-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import { findCustomScaler } from '../../../explain/manifest/custom-resources.ts';
import { findWellFormed, namespaceOf, type WorkloadTemplate } from '../../../explain/manifest/templates.ts';
import { code, count, formatList, formatNamed } from '../../../explain/words.ts';
import { hasLastingVolume, outsideClaimOf } from './volumes.ts';

export const describeUnchecked = (
  template: WorkloadTemplate,
  services: readonly Service[],
  objects: readonly KubeObject[],
): string =>
  [
    ...template.containers.map(({ container }) => assumedProbes(container)),
    assumedReplicas(template, objects),
    !hasLastingVolume(template) &&
      'No volume outlasts a Pod, so each new Pod starts empty. We assumed that the app has no data to keep.',
    uncheckedRequests(template, services),
    uncheckedPolicy(template, objects),
    uncheckedDisk(template, objects),
  ]
    .filter(Boolean)
    .join(' ');

function assumedProbes({
  name,
  ports = [],
  startupProbe,
  readinessProbe,
  livenessProbe,
}: Container): string | undefined {
  const asked = [startupProbe, readinessProbe, livenessProbe]
    .flatMap((probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port ?? [])
    .map((port) => String(ports.find((each) => each.name === port)?.containerPort ?? port));
  if (asked.length === 0) return undefined;
  const declared = ports.map(({ containerPort }) => String(containerPort));
  const assumed = `We assumed that ${code(name)} answers its probes on ${formatNamed('port', [...new Set(asked)])}`;
  return declared.length > 0 && asked.some((port) => !declared.includes(port))
    ? `${assumed}, although it only declares ${formatList(declared.map(code))}. If it doesn't, the Pod never gets ready, or keeps restarting.`
    : `${assumed}.`;
}

function assumedReplicas(template: WorkloadTemplate, objects: readonly KubeObject[]): string | undefined {
  const scaler = findCustomScaler(template, objects);
  return (
    scaler &&
    `We assumed ${count(template.replicas, 'replica')}, but the ${scaler.kind} ${code(scaler.metadata.name)} may set another number.`
  );
}

function uncheckedRequests({ spec }: WorkloadTemplate, services: readonly Service[]): string | undefined {
  const because = (reason: string): string => `We didn't check requests, because ${reason}.`;
  const proxied = services.filter((service) => service.spec?.clusterIP !== 'None');
  const ports = proxied.flatMap((service) => service.spec?.ports ?? []);
  if (services.length === 0) return because("there's no Service for these Pods");
  if (proxied.length === 0) return because('clients of a headless Service pick a Pod themselves');
  if (!ports.some(({ protocol = 'TCP' }) => protocol === 'TCP'))
    return because('the Service has no TCP port');
  return spec.hostNetwork ? because("the Pods use their node's network") : undefined;
}

/**
 * Says that a NetworkPolicy for these Pods wasn't checked. It depends on the clients' namespaces and labels,
 * which we don't know.
 */
function uncheckedPolicy(
  { namespace, labels }: WorkloadTemplate,
  objects: readonly KubeObject[],
): string | undefined {
  const [policy] =
    findWellFormed<NetworkPolicy>(objects, 'NetworkPolicy').find(
      ([each]) =>
        namespaceOf(each) === namespace && labelSelector(each.spec?.podSelector ?? {}).matches(labels),
    ) ?? [];
  return (
    policy && `We didn't check which connections the NetworkPolicy ${code(policy.metadata.name)} allows.`
  );
}

function uncheckedDisk(template: WorkloadTemplate, objects: readonly KubeObject[]): string | undefined {
  const unknown = outsideClaimOf(template, objects);
  return (
    unknown &&
    `We didn't check whether the disk of the claim ${code(unknown)} can follow a Pod to another node, because this manifest doesn't create that disk.`
  );
}

/** Sentences about the workloads that get no verdict, such as Jobs. */
export function describeSkippedWorkloads(skipped: readonly WorkloadTemplate[]): string[] {
  const names = (templates: readonly WorkloadTemplate[]): string =>
    formatList(templates.map(({ workload: { kind, metadata } }) => `the ${kind} ${code(metadata.name)}`));
  const idle = skipped.filter(({ replicas }) => replicas === 0);
  const others = skipped.filter((each) => !idle.includes(each));
  return [
    idle.length > 0 ? `There are no replicas to check in ${names(idle)}.` : [],
    others.length > 0 ? `We only rehearse Pods that keep running, so we didn't check ${names(others)}.` : [],
  ].flat();
}
