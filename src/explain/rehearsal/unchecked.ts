/** What a rehearsal didn't check, so that "we found nothing" doesn't promise too much. */

import type { Service } from '../../engine/api/generated/core-v1.ts';
import type { NetworkPolicy } from '../../engine/api/generated/networking-v1.ts';
import type { KubeObject } from '../../engine/api/object.ts';
import { labelSelector } from '../../engine/api/selectors.ts';
import { namespaceOf, type Template, wellFormed } from '../manifest/templates.ts';
import { workloadKey } from '../questions/fleet.ts';
import { code, series } from '../words.ts';
import { outsideClaimOf } from './volumes.ts';

export function uncheckedRequests({ spec }: Template, services: readonly Service[]): string | undefined {
  const because = (reason: string): string => `We didn't check requests, because ${reason}.`;
  const proxied = services.filter((service) => service.spec?.clusterIP !== 'None');
  const ports = proxied.flatMap((service) => service.spec?.ports ?? []);
  if (services.length === 0) return because("there's no Service for these Pods");
  if (proxied.length === 0) return because('clients of a headless Service pick a Pod themselves');
  if (!ports.some(({ protocol = 'TCP' }) => protocol === 'TCP'))
    return because('the Service has no TCP port');
  return spec.hostNetwork ? because("the Pods use their node's network") : undefined;
}

/** A NetworkPolicy depends on the clients' namespaces and labels, which we don't know. */
export function uncheckedPolicy(
  { namespace, labels }: Template,
  objects: readonly KubeObject[],
): string | undefined {
  const [policy] =
    wellFormed<NetworkPolicy>(objects, 'NetworkPolicy').find(
      ([each]) =>
        namespaceOf(each) === namespace && labelSelector(each.spec?.podSelector ?? {}).matches(labels),
    ) ?? [];
  return (
    policy && `We didn't check which connections the NetworkPolicy ${code(policy.metadata.name)} allows.`
  );
}

export function uncheckedDisk(template: Template, objects: readonly KubeObject[]): string | undefined {
  const unknown = outsideClaimOf(template, objects);
  return (
    unknown &&
    `We didn't check whether the disk of the claim ${code(unknown)} can follow a Pod to another node, because this manifest doesn't create that disk.`
  );
}

/** Sentences about the workloads that get no verdict, such as Jobs, or that are there twice. */
export function uncheckedWorkloads(all: readonly Template[], rehearsed: readonly Template[]): string[] {
  const names = (templates: readonly Template[]): string =>
    series(templates.map(({ workload: { kind, metadata } }) => `the ${kind} ${code(metadata.name)}`));
  const keys = rehearsed.map(({ workload }) => workloadKey(workload));
  const skipped = all.filter((each) => !rehearsed.includes(each));
  const repeated = skipped.filter(({ workload }) => keys.includes(workloadKey(workload)));
  const idle = skipped.filter((each) => !repeated.includes(each) && each.replicas === 0);
  const others = skipped.filter((each) => !repeated.includes(each) && !idle.includes(each));
  return [
    idle.length > 0 ? `There are no replicas to check in ${names(idle)}.` : [],
    others.length > 0 ? `We only rehearse Pods that keep running, so we didn't check ${names(others)}.` : [],
    repeated.length > 0
      ? `The manifest has ${names(repeated)} more than once. We only checked the last copy.`
      : [],
  ].flat();
}
