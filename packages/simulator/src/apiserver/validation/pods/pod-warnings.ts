/**
 * Warnings for Pods that are valid but probably not what the user wants.
 * Source: pkg/api/pod/warnings.go `GetWarningsForPod`.
 */

import type { Pod } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { overlappingPaths } from '../storage/overlapping-paths.ts';
import {
  warnOfAnnotations,
  warnOfGracePeriod,
  warnOfNodeLabels,
  warnOfNullSelectors,
  warnOfOverhead,
  warnOfPorts,
  warnOfRepeats,
  warnOfResources,
  warnOfSeccomp,
  warnOfVariables,
  warnOfVolumes,
} from './rare-warnings.ts';
import { visitContainers } from './visit-containers.ts';

export function podWarnings({ metadata, spec }: DeepReadonly<Pod>): readonly string[] {
  const warnings: string[] = [];
  const warn = (text: string): void => void warnings.push(text);
  const annotations = metadata.annotations ?? {};
  const name = dnsLabelErrors(metadata.name ?? '');
  if (name.length > 0) {
    warn(
      `metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [${name.join(' ')}]`,
    );
  }
  warnOfNodeLabels(spec, warn);
  warnOfAnnotations(annotations, warn);
  warnOfVolumes(spec.volumes ?? [], warn);
  for (const text of overlappingPaths(spec.volumes ?? [])) warn(text);
  warnOfRepeats(spec, warn);
  if (spec.overhead) warnOfOverhead(spec.overhead, warn);
  warnOfSeccomp(annotations, spec.securityContext, '', warn);
  visitContainers(spec, (container, path) => {
    warnOfSeccomp(annotations, container.securityContext, container.name, warn);
    warnOfResources(container, path, warn);
    if (container.env) warnOfVariables(container.env, `${path}.env`, warn);
  });
  warnOfPorts(spec, warn);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) warnOfGracePeriod(warn);
  warnOfNullSelectors(spec, warn);
  return warnings;
}
