/**
 * Finds ports that a Service targets but no container declares. A real program may listen on them anyway, so
 * the engine's stand-in programs must too.
 */
import { declaredPorts } from '@one-pod/simulator/api/declared-ports.ts';
import type { Container, Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { FieldPlace } from './lines.ts';
import { selectedBy } from './service-mismatches.ts';
import { findWellFormed, type WorkloadTemplate } from './templates.ts';

interface UndeclaredPort {
  readonly container: Container;
  readonly port: number;
  readonly place: FieldPlace;
}

export const findUndeclaredPorts = (
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): UndeclaredPort[] =>
  findWellFormed<Service>(objects, 'Service').flatMap(([service, document]) => {
    const { selector, ports = [], clusterIP } = service.spec ?? {};
    const selected = selector && clusterIP !== 'None' ? selectedBy(service, selector, templates) : [];
    const declared = selected.flatMap(({ containers }) =>
      containers.flatMap(({ container }) => declaredPorts(container)),
    );
    return selected.flatMap(({ spec }) => {
      const container = spec.containers.find((each) => each.ports?.length);
      return ports.flatMap(({ port: servicePort, targetPort }, index) => {
        const [port, place] = [targetPort || servicePort, { document, path: ['spec', 'ports', index] }];
        return container && typeof port === 'number' && !declared.includes(port)
          ? { container, port, place }
          : [];
      });
    });
  });

/** Groups ports by `name=image`, the format of the engine's option `standIns.ports`. */
export function portsByContainer(undeclared: readonly UndeclaredPort[]): Record<string, number[]> {
  const ports: Record<string, number[]> = {};
  for (const { container, port } of undeclared)
    (ports[`${container.name}=${container.image}`] ??= []).push(port);
  return ports;
}
