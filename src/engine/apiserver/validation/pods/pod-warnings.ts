/**
 * Warnings for Pods that are valid but probably not what the user wants.
 * Source: pkg/api/pod/warnings.go `GetWarningsForPod`.
 */

import type { Pod } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { overlappingPaths } from '../storage/overlapping-paths.ts';
import { hasAnyField, rareFields } from './rare-fields.ts';
import { visitContainers } from './visit-containers.ts';

export function podWarnings({ metadata, spec }: DeepReadonly<Pod>): readonly string[] {
  const warnings: string[] = [];
  const warn = (text: string): void => void warnings.push(text);
  const { annotations } = metadata;
  const name = dnsLabelErrors(metadata.name ?? '');
  if (name.length > 0) {
    warn(
      `metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [${name.join(' ')}]`,
    );
  }
  if (spec.nodeSelector || spec.affinity || spec.topologySpreadConstraints)
    rareFields().warnOfNodeLabels(spec, warn);
  if (annotations) rareFields().warnOfAnnotations(annotations, warn);
  if (spec.volumes?.some(({ projected }) => !projected)) rareFields().warnOfVolumes(spec.volumes, warn);
  for (const text of overlappingPaths(spec.volumes ?? [])) warn(text);
  if (spec.hostAliases || spec.imagePullSecrets) rareFields().warnOfRepeats(spec, warn);
  if (spec.overhead) rareFields().warnOfOverhead(spec.overhead, warn);
  if (annotations) rareFields().warnOfSeccomp(annotations, spec.securityContext, '', warn);
  let hasPorts = false;
  visitContainers(spec, (container, path) => {
    if (annotations) rareFields().warnOfSeccomp(annotations, container.securityContext, container.name, warn);
    if (hasAnyField(container.resources)) rareFields().warnOfResources(container, path, warn);
    if (container.env) rareFields().warnOfVariables(container.env, `${path}.env`, warn);
    hasPorts ||= container.ports !== undefined;
  });
  if (hasPorts) rareFields().warnOfPorts(spec, warn);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) rareFields().warnOfGracePeriod(warn);
  if (spec.affinity) rareFields().warnOfNullSelectors(spec, warn);
  return warnings;
}
