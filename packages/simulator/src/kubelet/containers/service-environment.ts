/**
 * Builds the environment variables that hold each Service's address and ports. Their order is fixed here, but
 * random in a real kubelet. Source: pkg/kubelet/envvars/envvars.go (`FromServices`), 1.36.4.
 */

import type { Service } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';

interface Variable {
  readonly key: string;
  readonly value: string;
}

export function serviceEnvironment(services: readonly DeepReadonly<Service>[]): Variable[] {
  return services.flatMap(({ metadata, spec }) => {
    const name = variableName(metadata.name ?? '');
    const { clusterIP: address = '', ports = [] } = spec ?? {};
    const port = `${name}_SERVICE_PORT`;
    return [
      { key: `${name}_SERVICE_HOST`, value: address },
      { key: port, value: String(ports[0]?.port) },
      ...ports.flatMap((each) =>
        each.name ? [{ key: `${port}_${variableName(each.name)}`, value: String(each.port) }] : [],
      ),
      ...ports.flatMap(({ port: number, protocol = 'TCP' }, index) => {
        const url = `${protocol.toLowerCase()}://${address.includes(':') ? `[${address}]` : address}:${number}`;
        const prefix = `${name}_PORT_${number}_${protocol}`;
        return [
          ...(index === 0 ? [{ key: `${name}_PORT`, value: url }] : []),
          { key: prefix, value: url },
          { key: `${prefix}_PROTO`, value: protocol.toLowerCase() },
          { key: `${prefix}_PORT`, value: String(number) },
          { key: `${prefix}_ADDR`, value: address },
        ];
      }),
    ];
  });
}

const variableName = (name: string): string => name.replaceAll('-', '_').toUpperCase();

/** The address of the `kubernetes` Service, which every container finds in its environment. */
const API_SERVICE = '10.96.0.1';

export const apiEnvironment: Variable[] = [
  { key: 'KUBERNETES_PORT_443_TCP_PORT', value: '443' },
  { key: 'KUBERNETES_PORT_443_TCP_ADDR', value: API_SERVICE },
  { key: 'KUBERNETES_SERVICE_HOST', value: API_SERVICE },
  { key: 'KUBERNETES_SERVICE_PORT', value: '443' },
  { key: 'KUBERNETES_SERVICE_PORT_HTTPS', value: '443' },
  { key: 'KUBERNETES_PORT', value: `tcp://${API_SERVICE}:443` },
  { key: 'KUBERNETES_PORT_443_TCP', value: `tcp://${API_SERVICE}:443` },
  { key: 'KUBERNETES_PORT_443_TCP_PROTO', value: 'tcp' },
];
