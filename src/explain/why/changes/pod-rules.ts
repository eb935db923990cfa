/** Fixes for the rules that place a Pod relative to others: host ports, spread constraints and Pod affinity. */
import type { TopologySpreadConstraint } from '@one-pod/simulator/api/generated/core-v1.ts';
import { code, formatNamed } from '../../words.ts';
import { domainName } from '../format.ts';
import { type Obstacle, takenPorts } from '../obstacle.ts';
import { REQUIRED } from '../pods.ts';
import { type SchedulingFix, withSpec } from './fix.ts';

export function dropHostPorts(obstacle: Obstacle): SchedulingFix[] {
  // On the host's network, the program would still need the port.
  if (obstacle.pod.spec.hostNetwork) return [];
  const taken = takenPorts(obstacle);
  const pod = withSpec(obstacle.pod, ({ containers, initContainers = [] }) => {
    for (const { ports = [] } of [...containers, ...initContainers])
      for (const port of ports) if (taken.includes(port.hostPort ?? 0)) delete port.hostPort;
  });
  const caveat = 'Clients would need another way to reach the Pod, such as a Service.';
  return [{ kind: 'hostPort', text: `drop ${formatNamed('host port', taken.map(String))}`, caveat, pod }];
}

export function loosenSpread({ pod }: Obstacle): SchedulingFix[] {
  const constraints = pod.spec.topologySpreadConstraints ?? [];
  return constraints.flatMap(({ whenUnsatisfiable, maxSkew, topologyKey }, index): SchedulingFix[] => {
    if (whenUnsatisfiable !== 'DoNotSchedule') return [];
    const edited = (edit: (constraint: TopologySpreadConstraint) => unknown) =>
      withSpec(pod, (spec) => edit(spec.topologySpreadConstraints?.[index] as TopologySpreadConstraint));
    const which = `the ${constraints.length > 1 ? `${domainName(topologyKey)} ` : ''}spread constraint`;
    const raised = [1, 2].map(
      (extra): SchedulingFix => ({
        kind: 'skew',
        extra,
        text: `raise ${code('maxSkew')} from ${maxSkew} to ${maxSkew + extra} in ${which}`,
        pod: edited((constraint) => (constraint.maxSkew += extra)),
      }),
    );
    // The API server doesn't accept two ScheduleAnyway constraints for one key, or one with minDomains.
    const canSoften = constraints.every((other, at) =>
      at === index ? !other.minDomains : other.topologyKey !== topologyKey,
    );
    const softened: SchedulingFix = canSoften
      ? {
          kind: 'soften',
          text: `change ${which} to ${code('ScheduleAnyway')}`,
          pod: edited((constraint) => (constraint.whenUnsatisfiable = 'ScheduleAnyway')),
        }
      : {
          kind: 'soften',
          text: `drop ${which}`,
          pod: withSpec(pod, (spec) => spec.topologySpreadConstraints?.splice(index, 1)),
        };
    return [...raised, softened];
  });
}

export const softenAffinity =
  (kind: 'podAffinity' | 'podAntiAffinity') =>
  ({ pod }: Obstacle): SchedulingFix[] => [
    {
      kind: 'soften',
      text: `make the Pod's ${kind === 'podAffinity' ? 'affinity' : 'anti-affinity'} preferred instead of required`,
      pod: withSpec(pod, ({ affinity = {} }) => {
        const terms = (affinity[kind]?.[REQUIRED] ?? []).map((podAffinityTerm) => ({
          weight: 100,
          podAffinityTerm,
        }));
        affinity[kind] = { preferredDuringSchedulingIgnoredDuringExecution: terms };
      }),
    },
  ];
